ringside_depends()
ringside_room(LINK Qt6::Widgets)
# Texts of the window by language: translations/*.ts are sources, `cmake --build build --target update-translations`
# brings them up to date with the texts in the code.
set(translation_files ${PROJECT_SOURCE_DIR}/translations/ringside_en.ts ${PROJECT_SOURCE_DIR}/translations/ringside_de.ts)
set_source_files_properties(${translation_files} PROPERTIES OUTPUT_LOCATION ${CMAKE_CURRENT_BINARY_DIR}/translations)
qt_add_lrelease(views-words TS_FILES ${translation_files} QM_FILES_OUTPUT_VARIABLE translation_binaries)
qt_add_resources(views-words translations PREFIX /ringside BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${translation_binaries})
qt_add_resources(views-words words PREFIX /ringside BASE ${PROJECT_SOURCE_DIR}/resources FILES ${PROJECT_SOURCE_DIR}/resources/glossary.json)
add_executable(engine-texts EXCLUDE_FROM_ALL ${PROJECT_SOURCE_DIR}/translations/engine_texts.cpp)
target_link_libraries(engine-texts PRIVATE engine-catalog engine-results engine-scenario engine-sweep)
set(engine_texts ${CMAKE_CURRENT_BINARY_DIR}/engine_texts.cpp)
set(translated engine/answer engine/setup engine/shaping engine/words views app/ringside)
list(TRANSFORM translated PREPEND ${PROJECT_SOURCE_DIR}/)
# lupdate files the patterns of engine/base/phrase.h under their enclosing classes. sed moves them to one context.
set(phrases ${CMAKE_CURRENT_BINARY_DIR}/phrases.ts)
set(only_phrases tr=phrase,QT_TR_NOOP=translatable,translate=_,QT_TRANSLATE_NOOP=_,QT_TRANSLATE_N_NOOP=_)
add_custom_target(update-translations
  COMMAND rm -f ${phrases}
  COMMAND Qt6::lupdate -silent -tr-function-alias ${only_phrases} -locations none -no-obsolete
    ${PROJECT_SOURCE_DIR}/engine ${PROJECT_SOURCE_DIR}/views -ts ${phrases} 2> phrases.log
  COMMAND sed -i "s|<name>.*</name>|<name>Engine</name>|" ${phrases}
  COMMAND engine-texts ${PROJECT_SOURCE_DIR} > ${engine_texts}
  COMMAND Qt6::lupdate -silent -I ${PROJECT_SOURCE_DIR} -locations none -no-obsolete -pluralonly ${translated} ${engine_texts}
    -source-language en -target-language en -ts ${PROJECT_SOURCE_DIR}/translations/ringside_en.ts
  COMMAND Qt6::lupdate -silent -I ${PROJECT_SOURCE_DIR} -locations none -no-obsolete ${translated} ${engine_texts} ${phrases}
    -source-language en -target-language de -ts ${PROJECT_SOURCE_DIR}/translations/ringside_de.ts
  VERBATIM)
