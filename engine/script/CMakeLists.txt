ringside_depends(engine/base engine/python engine/scenario)
ringside_room(LINK nlohmann_json::nlohmann_json)
