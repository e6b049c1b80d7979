ringside_test(coupling SOURCES stepped_run.cpp LABELS slow)
