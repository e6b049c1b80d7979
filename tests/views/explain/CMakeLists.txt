ringside_test(explain_views LINK views-report views-window LABELS slow)
