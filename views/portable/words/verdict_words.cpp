// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/words/verdict_words.h"

#include "views/portable/words/number_text.h"

#include <QCoreApplication>

namespace ringside {

QString verdictWords(const RunVerdict& verdict) {
    const auto pattern = [](const char* english) {
        return QCoreApplication::translate("RunVerdict", english).toStdString();
    };
    const auto number
        = [](const std::string& english) { return readerText(english).toStdString(); };
    return QString::fromStdString(verdictText(verdict, {pattern, number}));
}

} // namespace ringside
