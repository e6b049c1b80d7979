ringside_depends(engine/base views/portable)
ringside_room(LINK Qt6::Widgets)
