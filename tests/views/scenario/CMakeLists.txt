ringside_test(fields)
ringside_test(result_names)
