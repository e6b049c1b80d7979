ringside_depends()
ringside_room(LINK PkgConfig::Uchardet PkgConfig::Utf8proc)
