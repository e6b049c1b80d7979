ringside_test(open_run LINK recorded-run views-timeline)
ringside_test(run_priority)
set_property(TEST run_priority APPEND PROPERTY ENVIRONMENT RINGSIDE_KEEP_PRIORITY=0)
ringside_test(run_tab_texts LINK recorded-run views-window LABELS slow)
ringside_test(run_warnings)
ringside_test(session SOURCES ${PROJECT_SOURCE_DIR}/app/ringside/options.cpp LINK views-window LABELS slow)
ringside_test(session_files)
ringside_test(status_sentence LINK recorded-run views-charts)

# Runs in files.
ringside_fixture(recorded-run recorded_run.cpp LINK views-session engine-simulated)

# A coordinator for tests: speaks the protocol and writes a record without training anything.
add_executable(fake_coordinator fake_coordinator.cpp)
set_target_properties(fake_coordinator PROPERTIES RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests)
target_link_libraries(fake_coordinator PRIVATE engine-results)
