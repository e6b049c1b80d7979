# Embeds the recorded points as a string, because the playground has no resource system.
set(RINGSIDE_RECORDED_POINTS ${CMAKE_CURRENT_BINARY_DIR}/recorded_links.cpp)
set(file ${PROJECT_SOURCE_DIR}/resources/data/recorded-links.json)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
file(READ ${file} text)
file(CONFIGURE OUTPUT ${RINGSIDE_RECORDED_POINTS} @ONLY CONTENT [[
// Generated from resources/data/recorded-links.json; do not edit.
namespace ringside {
extern const char* const recordedLinksJson = R"json(@text@)json";
}
]])
