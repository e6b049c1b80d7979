ringside_depends(engine/advice engine/answer engine/base engine/catalog engine/data engine/lesson engine/library engine/prediction
  engine/reasons engine/record engine/results engine/scenario engine/setup engine/simulated engine/theory engine/trace engine/words)
file(GLOB sources CONFIGURE_DEPENDS */*.cpp)
ringside_room(SOURCES ${sources} LINK Qt6::Widgets nlohmann_json::nlohmann_json)
