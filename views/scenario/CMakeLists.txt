ringside_depends(engine/base engine/catalog engine/node engine/prediction engine/scenario engine/setup engine/words
  views/portable views/session views/theme views/widgets)
ringside_room(LINK Qt6::Widgets nlohmann_json::nlohmann_json)
