ringside_depends(engine/base engine/record engine/scenario engine/trace engine/words views/playback views/portable
  views/session views/theme views/widgets)
ringside_room(LINK Qt6::Widgets)
