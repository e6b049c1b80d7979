ringside_depends(engine/base engine/catalog engine/node engine/prediction engine/record engine/results engine/scenario engine/simulated engine/theory
  engine/trace views/figure views/portable views/scenario views/session views/theme views/widgets)
ringside_room(LINK Qt6::Widgets)
