ringside_depends(engine/theory engine/trace engine/words views/playback views/portable views/session views/theme
  views/widgets views/words)
ringside_room(LINK Qt6::Widgets)
