ringside_depends(engine/base engine/reasons engine/record engine/results engine/scenario engine/simulated engine/theory
  engine/trace)
ringside_room(LINK nlohmann_json::nlohmann_json)
