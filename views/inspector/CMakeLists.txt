ringside_depends(engine/scenario views/moment views/playback views/session views/timeline views/words)
ringside_room(LINK Qt6::Widgets)
