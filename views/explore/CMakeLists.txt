ringside_depends(engine/base engine/advice engine/catalog engine/prediction engine/scenario engine/simulated
  engine/theory views/advice
  views/charts views/figure views/scenario views/session views/theme views/widgets views/words)
ringside_room(LINK Qt6::Widgets)
