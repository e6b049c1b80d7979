ringside_depends(engine/answer engine/base engine/words views/portable)
ringside_room(LINK Qt6::Widgets)
