ringside_test(setup LINK views-window LABELS slow)
ringside_test(refusals LINK views-window)
