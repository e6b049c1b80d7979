ringside_depends(engine/scenario engine/trace views/portable views/session views/widgets)
ringside_room(LINK Qt6::Widgets)
