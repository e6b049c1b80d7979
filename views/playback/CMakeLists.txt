ringside_depends(engine/scenario engine/trace engine/words views/portable views/session views/widgets)
ringside_room(LINK Qt6::Widgets)
