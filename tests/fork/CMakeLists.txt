ringside_test(fork LINK engine-simulated)
ringside_test(fork_optimizer LINK engine-simulated)
