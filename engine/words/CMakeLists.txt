ringside_depends(engine/advice engine/base engine/catalog engine/prediction engine/record engine/results engine/scenario
  engine/trace)
ringside_room(LINK Qt6::Core nlohmann_json::nlohmann_json)
