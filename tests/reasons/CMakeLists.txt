ringside_test(reasons STANDALONE LINK engine-answer LABELS slow)
