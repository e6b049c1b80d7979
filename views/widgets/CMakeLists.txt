ringside_depends(engine/answer engine/base)
ringside_room(LINK Qt6::Widgets)
