ringside_depends(engine/answer engine/base engine/compare engine/record engine/results engine/scenario engine/setup
  engine/trace engine/words views/charts views/portable views/stage views/widgets)
ringside_room(LINK Qt6::Widgets nlohmann_json::nlohmann_json)
set(page ${PROJECT_SOURCE_DIR}/resources/page)
file(GLOB player CONFIGURE_DEPENDS ${page}/*.js ${page}/*.html ${page}/*.css)
qt_add_resources(views-page page-player PREFIX /ringside BASE ${PROJECT_SOURCE_DIR}/resources
  FILES ${player})
