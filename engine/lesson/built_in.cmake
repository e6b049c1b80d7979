# Embeds resources/lessons/*.md as raw string literals, as engine/scenario/built_in.cmake does with scenarios.
# Order = order of the course.
set(RINGSIDE_BUILT_IN_LESSONS ${CMAKE_CURRENT_BINARY_DIR}/built_in_lesson_texts.cpp)
set(lesson_rows "")
foreach(name average-gradients where-time-goes one-server second-server three-ways round-the-ring bill-a-batch
    one-slow-worker solo how-many race watching-quorum send-early keep-a-share meet-less-often a-hundredth our-own-room
    mlp-to-resnet does-it-fit recompute pipeline-bubble gpipe-and-1f1b tensor-links stale-gradients
    eager-momentum fit-then-faster collectives)
  string(APPEND lesson_rows "        {\"${name}\"")
  foreach(ending md de.md)
    set(file ${PROJECT_SOURCE_DIR}/resources/lessons/${name}.${ending})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${file})
    file(READ ${file} text)
    string(APPEND lesson_rows ",\n            R\"lesson(${text})lesson\"")
  endforeach()
  string(APPEND lesson_rows "},\n")
endforeach()
file(CONFIGURE OUTPUT ${RINGSIDE_BUILT_IN_LESSONS} @ONLY CONTENT [[
// Generated from resources/lessons; do not edit.
#include "engine/lesson/lesson_files.h"

namespace ringside {

const std::vector<BuiltInLesson>& builtInLessons() {
    static const std::vector<BuiltInLesson> lessons{
@lesson_rows@    };
    return lessons;
}

} // namespace ringside
]])
