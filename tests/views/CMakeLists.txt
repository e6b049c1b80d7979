foreach(room widgets theme words moment session scenario playback stage contributions setup timeline figure inspector
    library race machines charts explain compare advice explore export page lesson lessonpage playground hall help window)
  add_subdirectory(${room})
endforeach()
