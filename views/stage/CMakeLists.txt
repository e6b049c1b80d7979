ringside_depends(engine/base engine/scenario views/playback views/portable views/session views/theme views/widgets views/words)
ringside_room(LINK Qt6::Widgets)
