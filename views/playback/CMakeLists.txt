ringside_depends(views/portable views/session views/widgets)
ringside_room(LINK Qt6::Widgets)
