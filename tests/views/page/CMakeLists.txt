ringside_test(page LINK recorded-run LABELS slow)
ringside_fixture(browser ${PROJECT_SOURCE_DIR}/tests/support/browser.cpp LINK Qt6::Test)
ringside_test(page_browser LINK recorded-run browser LABELS slow)
