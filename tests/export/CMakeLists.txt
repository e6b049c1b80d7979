ringside_test(export LINK engine-simulated)
ringside_test(export_file)
ringside_test(export_trace LINK engine-simulated)
ringside_python_test(exports)
