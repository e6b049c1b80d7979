ringside_depends(views/playback views/widgets views/words)
ringside_room(LINK Qt6::Widgets)
file(GLOB_RECURSE manual CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/docs/*.md
  ${PROJECT_SOURCE_DIR}/resources/screenshots/*.png)
qt_add_resources(views-help manual PREFIX /ringside BASE ${PROJECT_SOURCE_DIR}/resources FILES ${manual})
