ringside_depends(engine/scenario engine/words views/playback views/portable views/session views/timeline)
ringside_room(LINK Qt6::Widgets)
