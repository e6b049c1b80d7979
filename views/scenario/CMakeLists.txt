ringside_depends(engine/base engine/catalog engine/prediction engine/scenario views/moment views/session views/theme views/widgets views/words)
ringside_room(LINK Qt6::Widgets nlohmann_json::nlohmann_json)
