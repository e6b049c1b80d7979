ringside_depends(engine/base engine/results engine/scenario views/charts views/figure views/playback views/portable
  views/runs views/scenario views/session views/stage views/widgets)
ringside_room(LINK Qt6::Widgets)
