ringside_depends(engine/answer engine/base engine/scenario engine/setup engine/words views/playback views/portable
  views/session views/widgets views/words)
ringside_room(LINK Qt6::Widgets)
