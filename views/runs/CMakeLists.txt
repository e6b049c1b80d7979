ringside_depends(engine/answer engine/base engine/compare engine/library engine/results engine/scenario engine/words
  views/portable views/session views/widgets)
ringside_room(LINK Qt6::Widgets)
