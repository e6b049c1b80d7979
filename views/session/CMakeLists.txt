ringside_depends(engine/answer engine/base engine/data engine/library engine/prediction engine/record engine/results
  engine/scenario engine/setup engine/sweep engine/trace engine/words views/portable views/widgets)
ringside_room(LINK Qt6::Widgets nlohmann_json::nlohmann_json)
