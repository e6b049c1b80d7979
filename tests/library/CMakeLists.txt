ringside_test(library)
ringside_test(network_storage STANDALONE)
ringside_test(run_file_fuzz LINK engine-results LABELS slow)
