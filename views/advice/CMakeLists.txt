ringside_depends(engine/advice engine/base engine/library engine/scenario views/portable views/scenario views/session
  views/widgets)
ringside_room(LINK Qt6::Widgets)
