ringside_depends(engine/advice engine/answer engine/base engine/catalog engine/data engine/export engine/prediction
  engine/results engine/scenario engine/setup engine/simulated engine/words views/portable)
ringside_room(LINK Qt6::Widgets nlohmann_json::nlohmann_json)
