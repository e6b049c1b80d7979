ringside_depends(engine/answer engine/base views/portable)
ringside_room(LINK Qt6::Widgets)
