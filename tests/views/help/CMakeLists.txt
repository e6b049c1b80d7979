ringside_test(help LABELS slow)
