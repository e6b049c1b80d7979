ringside_python_test(manual ENVIRONMENT RINGSIDE_BIN=${CMAKE_BINARY_DIR}/bin)
add_dependencies(tst_manual ringside)
