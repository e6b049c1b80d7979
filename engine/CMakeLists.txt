# These run for each message or sample, and get the build type's full optimization.
foreach(room base coupling nn data trace theory node collectives strategies sim process record)
  add_subdirectory(${room})
endforeach()

add_compile_options($<$<CONFIG:Release>:-O1> ${RINGSIDE_WATCHED_LESS}) # what follows is not there for each message

# ringside-node links these, so they must not need Qt or the libraries for grading.
ringside_unit(engine-scenario scenario catalog)
add_subdirectory(table)
add_subdirectory(python)

add_subdirectory(shaping)

ringside_unit(engine-grading script assignment submissions)

ringside_precompiled_headers(engine-headers <engine/scenario/schema/json_text.h> LINK Qt6::Core nlohmann_json::nlohmann_json)
ringside_unit(engine-results reasons results simulated prediction library export compare advice explain HEADERS engine-headers)
ringside_unit(engine-answers words setup answer HEADERS engine-headers)
ringside_unit(engine-experiments sweep fork import lesson HEADERS engine-headers)

# These link ZeroMQ, which the GUI must not.
foreach(room run hosts)
  add_subdirectory(${room})
  ringside_share_headers(engine-${room} engine-headers)
endforeach()
