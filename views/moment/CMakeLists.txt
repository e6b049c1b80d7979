ringside_depends(engine/record engine/scenario engine/theory engine/trace views/theme views/words)
ringside_room(LINK Qt6::Widgets)
