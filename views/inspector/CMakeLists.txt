ringside_depends(engine/scenario views/playback views/portable views/session views/timeline)
ringside_room(LINK Qt6::Widgets)
