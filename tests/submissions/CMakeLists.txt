ringside_test(submissions)
ringside_test(notebook)
ringside_test(gradebook)

ringside_python_test(torch_assignments TIMEOUT 900 ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/system)
