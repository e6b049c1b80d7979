ringside_test(door STANDALONE)
ringside_test(arithmetic)
ringside_test(bounds)
ringside_test(clock_fit)
ringside_test(link_probes)
ringside_test(lab SOURCES test_hosts.cpp ../system/command_line.cpp ../system/row_difference.cpp LINK engine-simulated Qt6::Core
  LABELS root)
add_dependencies(tst_lab command-line)
ringside_test_without_avx512(lab)
