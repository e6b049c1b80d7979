ringside_test(playground LINK views-charts LABELS slow)
ringside_test(same_actions LINK views-charts views-setup LABELS slow)
