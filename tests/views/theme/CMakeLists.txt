ringside_test(colour_vision LINK recorded-run views-compare views-contributions)
ringside_test(theme)
ringside_test(desktop_scheme LABELS system)
