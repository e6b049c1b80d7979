ringside_test(run_queue)
add_dependencies(tst_run_queue command-line)
