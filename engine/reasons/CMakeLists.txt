ringside_depends(engine/scenario engine/sim engine/strategies engine/theory engine/trace)
ringside_room()
