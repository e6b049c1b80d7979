ringside_depends(engine/base engine/catalog engine/export engine/scenario engine/setup engine/words views/portable
  views/theme views/widgets)
ringside_room(LINK Qt6::Widgets Qt6::Charts Qt6::Svg)
