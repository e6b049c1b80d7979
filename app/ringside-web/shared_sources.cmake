# The sources that the desktop and the browser share. They may use only the part of Qt that qt/ provides.

# shared_module(FOLDER [EXCEPT NAME...]) takes a whole module, so that new files need no entry here.
foreach(module catalog collectives nn node scenario sim strategies theory trace)
  shared_module(engine/${module})
endforeach()
shared_module(engine/prediction EXCEPT calibration_cache)
shared_module(engine/results EXCEPT data_check host)
shared_module(engine/simulated EXCEPT played_speed)
shared_module(engine/lesson EXCEPT grade_texts grading hand_in lesson_check scene)
shared_module(views/moment)
shared_module(views/playground)

# shared_files(FOLDER NAME...) takes the files of a module that need neither widgets nor an operating system.
shared_files(engine/base chance error hash random shown_text)
shared_files(engine/data check dataset sampler synthetic)
shared_files(engine/export export_table)
shared_files(engine/library measurement)
shared_files(engine/record deprecated_names epoch_index throughput v1_timing)
shared_files(views/contributions contribution_rows)
shared_files(views/figure axis_ranges)
shared_files(views/lesson answer_columns compared_runs prepared_lesson)
shared_files(views/lessonpage lesson_chart lesson_phrases lesson_tries lesson_words played_runs)
shared_files(views/page page_choice page_colors page_data page_diagrams page_rounds page_run page_symbols
  page_text)
shared_files(views/scenario architecture_options choices editor_words example_topics field_editors policies_field
  scenario_field setup_summary source_text)
shared_files(views/session run_store)
shared_files(views/stage grid_layout inset_layout rack_grid rack_layout stage_captions stage_facts stage_key
  stage_layout star_layout tree_layout)
shared_files(views/theme symbols theme)
shared_files(views/words catalog_words fault_text number_text)
