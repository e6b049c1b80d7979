ringside_depends(engine/advice engine/base engine/catalog engine/compare engine/prediction engine/record engine/results
  engine/scenario engine/setup engine/simulated engine/trace engine/words)
ringside_room(LINK Qt6::Core nlohmann_json::nlohmann_json)
include(recorded_points.cmake)
target_sources(engine-answer PRIVATE ${RINGSIDE_RECORDED_POINTS})
