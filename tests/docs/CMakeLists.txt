ringside_python_test(manual TIMEOUT 1200 ENVIRONMENT RINGSIDE_BIN=${CMAKE_BINARY_DIR}/bin)
add_dependencies(tst_manual ringside)
