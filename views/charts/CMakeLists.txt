ringside_depends(engine/catalog engine/prediction engine/record engine/scenario engine/theory engine/trace
  views/figure views/portable views/scenario views/session views/widgets)
ringside_room(LINK Qt6::Widgets)
