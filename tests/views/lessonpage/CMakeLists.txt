ringside_test(lesson_page LINK browser engine-data LABELS slow)
