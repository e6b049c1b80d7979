ringside_test(main_window)
ringside_test(manners)
ringside_test(colours)
ringside_test(foreign_files)
ringside_test(window_settings)
ringside_test(keys)
ringside_test(kept_work)
ringside_test(main_tabs LINK window-tour)
ringside_test(python_runs LABELS system)
add_dependencies(tst_python_runs command-line)
ringside_test(two_screens)
ringside_test(accelerators LINK recorded-run)
ringside_fixture(window-tour ${PROJECT_SOURCE_DIR}/tests/support/window_tour.cpp
  ${PROJECT_SOURCE_DIR}/tests/support/cut_texts.cpp ${PROJECT_SOURCE_DIR}/tests/support/painted_texts.cpp
  LINK views-window)
target_compile_definitions(window-tour PRIVATE RINGSIDE_BINARY_DIR="${CMAKE_BINARY_DIR}")
set_target_properties(window-tour PROPERTIES UNITY_BUILD OFF) # so that each source is known with its definitions
ringside_test(cut_texts LINK window-tour LABELS system TIMEOUT 600)
add_test(NAME cut_texts_english COMMAND tst_cut_texts everyWindowFitsAndShowsAllOfItsWords)
set_tests_properties(cut_texts_english PROPERTIES TIMEOUT 600 LABELS system
  ENVIRONMENT "QT_QPA_PLATFORM=offscreen;RINGSIDE_LANGUAGE=en;RINGSIDE_STOPS=start,runs,layouts,windows,lessons")
add_dependencies(window-tour command-line)
