ringside_test(setup LINK views-window LABELS slow)
