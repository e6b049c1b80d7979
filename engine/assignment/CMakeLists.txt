ringside_depends(engine/base engine/node engine/python engine/scenario engine/script engine/simulated)
ringside_room(LINK nlohmann_json::nlohmann_json)

# Sets `result` to the initializer of a map from the files' names to their texts.
function(embed_files result pattern)
  file(GLOB files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/${pattern})
  set(entries "")
  foreach(file IN LISTS files)
    if(NOT IS_DIRECTORY ${file})
      set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
      get_filename_component(name ${file} NAME)
      file(READ ${file} text)
      string(APPEND entries "{\"${name}\", R\"embedded(${text})embedded\"},\n")
    endif()
  endforeach()
  set(${result} "FolderFiles{\n${entries}}" PARENT_SCOPE)
endfunction()

set(folders "")
foreach(name ring-allreduce megatron-mlp pipeline-1f1b ddp-overlap sharded-optimizer)
  embed_files(folder assignments/${name}/*)
  string(APPEND folders "${folder},\n")
endforeach()
file(CONFIGURE OUTPUT embedded_files.cpp @ONLY CONTENT [[
// Generated from resources/assignments; do not edit.
#include "engine/assignment/embedded_files.h"

namespace ringside::python {
std::vector<FolderFiles> builtInAssignmentFolders() {
    return {@folders@};
}
} // namespace ringside::python
]])
target_sources(engine-assignment PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/embedded_files.cpp)
