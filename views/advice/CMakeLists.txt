ringside_depends(engine/advice engine/scenario engine/setup engine/words views/portable views/runs views/session
  views/widgets)
ringside_room(LINK Qt6::Widgets)
