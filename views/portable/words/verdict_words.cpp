// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/words/verdict_words.h"

#include "engine/prediction/calculation.h"
#include "views/portable/words/catalog_words.h"
#include "views/portable/words/number_text.h"

#include <QCoreApplication>

namespace ringside {

namespace {

TextLanguage readerLanguage(const char* context) {
    return {[context](const char* english) {
                return QCoreApplication::translate(context, english).toStdString();
            },
        [](const std::string& english) { return readerText(english).toStdString(); }, true};
}

} // namespace

QString verdictWords(const RunVerdict& verdict) {
    return QString::fromStdString(verdictText(verdict, readerLanguage("RunVerdict")));
}

TextLanguage calculationLanguage() {
    return readerLanguage("Calculation");
}

QString calculationRemark(const Calculation& calculation, const EpochEstimate& estimate) {
    return QString(theoryText(std::string(estimate.formulaLimit)) + u' '
        + QString::fromStdString(calculation.remark))
        .trimmed();
}

} // namespace ringside
