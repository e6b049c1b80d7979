ringside_depends(engine/base engine/export engine/prediction engine/record engine/results
  engine/scenario engine/shaping engine/simulated engine/theory)
ringside_room(LINK nlohmann_json::nlohmann_json)
