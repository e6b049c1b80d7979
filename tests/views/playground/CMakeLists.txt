ringside_test(playground LINK views-charts LABELS slow)
