ringside_depends(engine/base engine/catalog engine/lesson engine/record engine/scenario engine/simulated views/charts
  views/contributions views/figure views/playback views/scenario views/session views/setup views/stage
  views/theme views/timeline views/widgets views/words)
ringside_room(LINK Qt6::Widgets)
