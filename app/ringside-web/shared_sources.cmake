# The sources that the desktop and the browser share. They may use only the part of Qt that qt/ provides.

# shared_module(FOLDER [EXCEPT NAME...]) takes a whole module, so that new files need no entry here.
foreach(module catalog collectives nn node reasons scenario setup sim strategies theory trace)
  shared_module(engine/${module})
endforeach()
shared_module(engine/words EXCEPT error_json)
shared_module(engine/answer EXCEPT run_answer)
shared_module(engine/prediction EXCEPT calibration_cache)
shared_module(engine/results EXCEPT data_check host)
shared_module(engine/simulated EXCEPT played_speed)
shared_module(engine/lesson EXCEPT grade_texts grading hand_in lesson_check scene)
foreach(folder lesson moment panel scene stage theme whatif)
  shared_module(views/portable/${folder})
endforeach()
shared_module(views/portable/figure EXCEPT figure_axis) # the page's script formats the axis labels
shared_module(views/portable/page EXCEPT page_packing) # see browser_host.cpp
shared_module(views/playground)

# shared_files(FOLDER NAME...) takes the files of a module that need neither widgets nor an operating system.
shared_files(engine/advice advice_text layout layout_text normal_nodes transformer_layouts what_if)
shared_files(engine/base chance error hash phrase random shown_text)
shared_files(engine/data check dataset file_version sampler shared_dataset synthetic)
shared_files(engine/export export_table)
shared_files(engine/library measurement)
shared_files(engine/record epoch_index measured_scenario throughput)
