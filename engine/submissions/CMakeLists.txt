ringside_depends(engine/base engine/python engine/scenario engine/table)
ringside_room(LINK nlohmann_json::nlohmann_json PkgConfig::LibArchive PkgConfig::YamlCpp)
