ringside_depends(engine/scenario views/portable)
ringside_room(LINK Qt6::DBus Qt6::Widgets)
set(icons ${PROJECT_SOURCE_DIR}/resources/icons)
qt_add_resources(views-theme window-icons PREFIX /ringside BASE ${PROJECT_SOURCE_DIR}/resources
  FILES ${icons}/arrow-light.svg ${icons}/arrow-dark.svg ${icons}/tick-light.svg ${icons}/tick-dark.svg)
