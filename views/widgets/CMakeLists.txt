ringside_depends(engine/base)
ringside_room(LINK Qt6::Widgets)
