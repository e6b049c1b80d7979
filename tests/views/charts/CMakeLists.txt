ringside_test(charts)
ringside_test(memory_purpose)
ringside_test(step_figures LINK engine-simulated)
ringside_test(phase_charts LINK recorded-run)
