ringside_test(lens LINK synthetic-rounds)
ringside_test(playback LINK recorded-run views-stage LABELS slow)
