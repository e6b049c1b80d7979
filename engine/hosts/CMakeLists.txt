ringside_depends(engine/base engine/coupling engine/data engine/nn engine/process engine/results engine/run
  engine/scenario)
ringside_room(LINK PkgConfig::ZeroMQ Qt6::Core nlohmann_json::nlohmann_json Threads::Threads)
target_compile_definitions(engine-hosts PRIVATE RINGSIDE_EIGEN_VERSION="${Eigen3_VERSION}")

# Two builds with one version number may still differ in protocol or results.
file(GLOB_RECURSE engine_sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/engine/*.cpp ${PROJECT_SOURCE_DIR}/engine/*.h)
set(hash_source ${CMAKE_CURRENT_BINARY_DIR}/source_hash.cpp)
add_custom_command(OUTPUT ${hash_source}
  COMMAND ${CMAKE_COMMAND} -DENGINE=${PROJECT_SOURCE_DIR}/engine -DOUTPUT=${hash_source}
          -P ${CMAKE_CURRENT_SOURCE_DIR}/source_hash.cmake
  DEPENDS ${engine_sources} source_hash.cmake)
target_sources(engine-hosts PRIVATE ${hash_source})
set_source_files_properties(${hash_source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
