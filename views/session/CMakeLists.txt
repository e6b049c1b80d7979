ringside_depends(engine/base engine/data engine/library engine/prediction engine/record engine/results engine/scenario
  engine/simulated engine/sweep engine/trace views/portable views/widgets)
ringside_room(LINK Qt6::Widgets nlohmann_json::nlohmann_json)
