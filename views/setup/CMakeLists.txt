ringside_depends(engine/data engine/scenario engine/table views/moment views/scenario views/session views/theme views/widgets
  views/words)
ringside_room(LINK Qt6::Widgets)
