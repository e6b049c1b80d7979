ringside_depends(engine/base engine/record engine/scenario engine/sim engine/trace)
ringside_room(LINK Qt6::Core)
