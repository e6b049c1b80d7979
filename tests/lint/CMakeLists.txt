ringside_register_test(lint_script COMMAND python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/test_lint.py -v LABELS system
  ENVIRONMENT XDG_CACHE_HOME=$ENV{XDG_CACHE_HOME}) # where the linters are installed
