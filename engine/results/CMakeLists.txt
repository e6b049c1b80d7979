ringside_depends(engine/base engine/catalog engine/data engine/nn engine/reasons engine/record engine/scenario
  engine/sim engine/strategies engine/theory engine/trace)
ringside_room(LINK Qt6::Core nlohmann_json::nlohmann_json Threads::Threads)
