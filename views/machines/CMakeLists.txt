ringside_depends(engine/base engine/scenario engine/simulated engine/words views/portable views/session views/theme
  views/widgets)
ringside_room(LINK Qt6::Widgets)
