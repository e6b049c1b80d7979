ringside_test(compare LINK recorded-run)
ringside_test(variants)
add_dependencies(tst_variants command-line)
