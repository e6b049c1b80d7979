ringside_test(lecture LABELS slow)
