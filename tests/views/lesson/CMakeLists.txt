ringside_test(lesson_controller TIMEOUT 300)
ringside_test(lesson_window TIMEOUT 300 LABELS slow)
ringside_test(lessons_tab LINK views-window TIMEOUT 300)
ringside_test(hand_in LINK views-window TIMEOUT 300)
