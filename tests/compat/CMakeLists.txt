ringside_python_test(compat LABELS quick ENVIRONMENT RINGSIDE_WINDOW=$<BOOL:${RINGSIDE_WINDOW}>)
ringside_python_test(opened_runs ENVIRONMENT RINGSIDE_WINDOW=$<BOOL:${RINGSIDE_WINDOW}>)
