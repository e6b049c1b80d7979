ringside_test(playground)
