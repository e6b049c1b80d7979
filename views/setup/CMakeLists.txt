ringside_depends(engine/data engine/scenario engine/table views/portable views/scenario views/session views/widgets)
ringside_room(LINK Qt6::Widgets)
