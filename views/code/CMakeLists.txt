ringside_depends(engine/base engine/scenario engine/trace views/moment views/theme)
ringside_room(LINK Qt6::Widgets)
