# What comes from outside, and memory that runs out. Fuzzing has a build of its own: fuzz.
ringside_fixture(intakes intakes.cpp examples.cpp LINK engine-lesson engine-library engine-data engine-hosts)
ringside_test(corpora LINK intakes Qt6::Core)
ringside_test(failing_memory STANDALONE SOURCES failing_memory.cpp LINK intakes engine-export Qt6::Core LABELS slow)
set_target_properties(tst_failing_memory PROPERTIES ENABLE_EXPORTS ON) # it asks who allocates
# Without a frame pointer in operator new, LeakSanitizer misses its caller, which leak_sanitizer.supp names.
if(RINGSIDE_SANITIZE)
  target_compile_options(tst_failing_memory PRIVATE -fno-omit-frame-pointer)
endif()
