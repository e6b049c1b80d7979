ringside_depends(engine/scenario engine/sim engine/strategies engine/theory)
ringside_room()
