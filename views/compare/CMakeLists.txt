ringside_depends(engine/base engine/compare engine/record engine/results engine/scenario views/charts views/figure
  views/library views/portable views/timeline views/widgets)
ringside_room(LINK Qt6::Widgets Qt6::Svg nlohmann_json::nlohmann_json)
