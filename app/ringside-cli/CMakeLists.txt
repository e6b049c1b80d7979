ringside_depends(engine/advice engine/answer engine/assignment engine/base engine/catalog engine/compare engine/data
  engine/explain engine/export engine/fork engine/hosts engine/import engine/lesson engine/node engine/prediction
  engine/process engine/python engine/record engine/results engine/run engine/scenario engine/script engine/setup engine/shaping
  engine/simulated engine/strategies engine/submissions engine/sweep engine/table engine/theory engine/trace
  engine/words)
# The command line: also what the window starts to lead a run. Its commands are a library, since ringside-draw has them, too.
set(own main.cpp without_window.cpp)
ringside_folder()
list(TRANSFORM own PREPEND ${CMAKE_CURRENT_SOURCE_DIR}/ OUTPUT_VARIABLE own_paths)
list(REMOVE_ITEM sources ${own_paths})
add_library(ringside-commands STATIC ${sources})
ringside_compile_alone(ringside-commands ${sources})
target_include_directories(ringside-commands PUBLIC ${PROJECT_SOURCE_DIR})
target_compile_definitions(ringside-commands PRIVATE RINGSIDE_VERSION="${PROJECT_VERSION}" RINGSIDE_EIGEN_VERSION="${Eigen3_VERSION}")
target_link_libraries(ringside-commands PUBLIC ${rooms} CLI11::CLI11 nlohmann_json::nlohmann_json)
ringside_share_headers(ringside-commands engine-headers)
ringside_program(SOURCES ${own} LINK ringside-commands)
