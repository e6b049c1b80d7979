ringside_depends(engine/advice engine/base engine/catalog engine/compare engine/data engine/node engine/prediction engine/reasons engine/record engine/results
  engine/scenario engine/setup engine/simulated engine/trace engine/words)
ringside_room(LINK Qt6::Core nlohmann_json::nlohmann_json)
include(embedded_data.cmake)
target_sources(engine-answer PRIVATE ${RINGSIDE_ANSWER_DATA})
