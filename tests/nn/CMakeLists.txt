ringside_test(mlp_gradient LINK engine-nn)
ringside_test(vector_maths LINK engine-nn)

# The same tests against the builds for older processors, wherever the loader can be told to take them.
if(TARGET ringside-nn-v3 AND TARGET ringside-nn-v4)
  foreach(test mlp_gradient vector_maths)
    foreach(variant v3 baseline)
      set(mask "-AVX512F")
      set(expected x86-64-v3)
      if(variant STREQUAL "baseline")
        set(mask "-AVX512F,-AVX2")
        set(expected baseline)
      endif()
      ringside_register_test(${test}_${variant} COMMAND ${RINGSIDE_TEST_DIR}/tst_${test} DEPENDS tst_${test}
        ENVIRONMENT GLIBC_TUNABLES=glibc.cpu.hwcaps=${mask} RINGSIDE_EXPECT_VARIANT=${expected})
    endforeach()
  endforeach()
endif()
