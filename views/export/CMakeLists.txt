ringside_depends(engine/base engine/catalog engine/export engine/library engine/record views/charts views/figure
  views/playback views/portable views/stage views/widgets)
ringside_room(LINK Qt6::Widgets)
