ringside_depends(engine/base engine/prediction engine/record engine/results engine/scenario engine/sim engine/trace)
ringside_room(LINK nlohmann_json::nlohmann_json)
