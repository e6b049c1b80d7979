ringside_test(prediction)
ringside_test(estimator)
ringside_test(calculation)
