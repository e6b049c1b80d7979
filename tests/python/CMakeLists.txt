ringside_test(python_verdicts LINK engine-assignment)

foreach(name libraries typed_collectives)
  ringside_python_test(python_${name} FILE test_${name}.py TIMEOUT 900 ENVIRONMENT PYTHONPATH=${PROJECT_SOURCE_DIR}/tests/system)
endforeach()
