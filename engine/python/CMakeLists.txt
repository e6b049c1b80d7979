ringside_depends(engine/base engine/collectives engine/node engine/scenario engine/sim engine/strategies engine/trace)
ringside_room(LINK nlohmann_json::nlohmann_json)

set(definitions "")
foreach(entry "embeddedImporter|embedded_import.py" "typeStubs|ringside.pyi")
  string(REPLACE "|" ";" parts "${entry}")
  list(GET parts 0 name)
  list(GET parts 1 file)
  set(file ${PROJECT_SOURCE_DIR}/resources/python/${file})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
  file(READ ${file} text)
  string(APPEND definitions "const char* const ${name} = R\"python(${text})python\";\n")
endforeach()
file(GLOB modules CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/python/ringside_*/*.py)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${modules})
set(entries "")
foreach(file IN LISTS modules)
  string(REGEX REPLACE ".*/([^/]+)/([^/]+)\\.py$" "\\1.\\2" name ${file})
  file(READ ${file} text)
  string(APPEND entries "        {\"${name}\", R\"python(${text})python\"},\n")
endforeach()
file(CONFIGURE OUTPUT python_files.cpp @ONLY CONTENT [[
// Generated from resources/python; do not edit.
#include "engine/python/python_files.h"

namespace ringside::python {
@definitions@
std::vector<std::pair<std::string_view, std::string_view>> embeddedModules() {
    return {
@entries@    };
}
} // namespace ringside::python
]])
target_sources(engine-python PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/python_files.cpp)
