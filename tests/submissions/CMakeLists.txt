ringside_test(submissions)
ringside_test(notebook)
ringside_test(gradebook)
