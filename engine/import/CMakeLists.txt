ringside_depends(engine/base engine/node engine/scenario engine/simulated)
ringside_room(LINK ZLIB::ZLIB)
