add_compile_options($<$<CONFIG:Release>:-O1> ${RINGSIDE_WATCHED_LESS}) # what is computed is in the engine
foreach(room widgets portable theme words session runs playback scenario code stage contributions setup timeline figure inspector
    library machines charts explain sweep compare advice explore export report page lesson lessonpage playground hall help window)
  add_subdirectory(${room})
endforeach()
