ringside_depends(engine/catalog engine/explain engine/prediction engine/scenario engine/words views/figure
  views/portable views/scenario views/session views/widgets)
ringside_room(LINK Qt6::Widgets)
