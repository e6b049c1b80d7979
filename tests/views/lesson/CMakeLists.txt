ringside_test(lesson_controller)
ringside_test(lesson_window LABELS slow)
ringside_test(lessons_tab LINK views-window)
ringside_test(hand_in LINK views-window)
