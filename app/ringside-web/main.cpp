// SPDX-License-Identifier: GPL-3.0-or-later
// The functions that the page's worker calls. Strings are UTF-8.
#include "app/ringside-web/qt/qt_language.h"
#include "views/playground/playground.h"

namespace {
ringside::Playground playground;
} // namespace

extern "C" {

/// `catalog` is a JSON object; see Translations.
void start(const char* language, const char* catalog, void (*reportProgress)(double done)) {
    installLanguage(language, nlohmann::json::parse(catalog).get<Translations>());
    playground.setProgress(reportProgress);
}

/// The result is valid until the next call.
const char* answer(const char* request) {
    static std::string text;
    text = playground.answer(request);
    return text.c_str();
}

} // extern "C"
