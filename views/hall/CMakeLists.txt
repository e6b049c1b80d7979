ringside_depends(engine/record engine/scenario views/figure views/lesson views/portable views/runs views/session
  views/theme views/widgets)
ringside_room(LINK Qt6::Widgets)
