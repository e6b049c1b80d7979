ringside_depends(engine/base engine/scenario engine/trace views/portable)
ringside_room(LINK Qt6::Widgets)
