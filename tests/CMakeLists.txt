# Sanitizers watch what people run, not what tries it: tests are compiled as ever, in half the time.
if(RINGSIDE_SANITIZE)
  get_directory_property(options COMPILE_OPTIONS)
  list(REMOVE_ITEM options ${RINGSIDE_WATCHED})
  set_directory_properties(PROPERTIES COMPILE_OPTIONS "${options}")
endif()
add_compile_options($<$<CONFIG:Release>:-O1>) # what is measured is in the engine
# Qt defines each test's directories as macros, which would prevent sharing precompiled headers and ccache's results.
get_target_property(definitions Qt6::Test INTERFACE_COMPILE_DEFINITIONS)
list(FILTER definitions EXCLUDE REGEX QT_TESTCASE_)
set_target_properties(Qt6::Test PROPERTIES INTERFACE_COMPILE_DEFINITIONS "${definitions}")
include(${PROJECT_SOURCE_DIR}/packaging/cmake/RingsideTests.cmake)

add_library(test-paths STATIC support/paths.cpp)
target_include_directories(test-paths PUBLIC ${PROJECT_SOURCE_DIR})
target_link_libraries(test-paths PUBLIC Qt6::Core ${CMAKE_DL_LIBS}) # dlsym is in libc only from glibc 2.34
target_compile_definitions(test-paths PRIVATE RINGSIDE_SOURCE_DIR="${PROJECT_SOURCE_DIR}" RINGSIDE_BINARY_DIR="${CMAKE_BINARY_DIR}")
add_library(test-libraries INTERFACE)
target_include_directories(test-libraries INTERFACE ${RINGSIDE_TEST_DIR}/moc)
target_link_libraries(test-libraries INTERFACE test-paths Qt6::Test Qt6::Widgets nlohmann_json::nlohmann_json)
ringside_precompiled_headers(test-headers <QApplication> <QWidget> <QtTest> <fstream> <nlohmann/json.hpp> <random> LINK test-libraries)

# The suites follow the layers in ARCHITECTURE.md.
ringside_suite(core house scenario catalog trace theory nn data node collectives strategies REST engine_slow)
ringside_suite(runtime sim coupling process run hosts hostile REST engine_slow)
ringside_suite(analysis record reasons results library export compare prediction advice explain sweep fork lesson import python script submissions
  REST engine_slow)
ringside_suite(engine_slow)
ringside_suite(system system)
foreach(folder compat lint packaging qt_subset bench soak)
  add_subdirectory(${folder})
endforeach()
if(RINGSIDE_WINDOW)
  add_subdirectory(views)
  add_subdirectory(docs)
  add_subdirectory(tools)
endif()
