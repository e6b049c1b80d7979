ringside_suite(panels widgets theme words figure moment session scenario playback
  stage contributions setup timeline inspector library machines charts help REST views_slow)
ringside_suite(window runs explain compare advice explore export page lesson lessonpage playground hall window REST views_slow)
ringside_suite(views_slow)

# GUI tests start these programs.
add_dependencies(suite_panels fake_coordinator)
add_dependencies(suite_window fake_coordinator)
add_dependencies(suite_views_slow fake_coordinator)
