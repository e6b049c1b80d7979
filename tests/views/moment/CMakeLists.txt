ringside_test(stage_frame LINK synthetic-rounds engine-collectives views-stage)

ringside_fixture(synthetic-rounds synthetic_rounds.cpp LINK views-portable)
