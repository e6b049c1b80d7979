// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/words/verdict_words.h"

#include "engine/prediction/calculation.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"

#include <QCoreApplication>

namespace ringside {

namespace {

std::string translatedPattern(const char* english) {
    for (const char* context : {"Engine", "RunVerdict", "ScenarioField", "Catalog"})
        if (std::string text = QCoreApplication::translate(context, english).toStdString();
            text != english)
            return text;
    return english;
}

} // namespace

QString verdictWords(const RunVerdict& verdict) {
    return QString::fromStdString(verdictText(verdict, engineLanguage()));
}

TextLanguage engineLanguage() {
    //: Not shown. Write "yes" if the language capitalizes its nouns.
    const QString capitals = QCoreApplication::translate("CapitalizesNouns", "NOUNS_HAVE_CAPITALS");
    return {.translatePattern = translatedPattern,
        .translateNumber
        = [](const std::string& english) { return readerText(english).toStdString(); },
        .typographic = true,
        .formatCount = [](std::int64_t count) { return countText(count).toStdString(); },
        .firstStep = 1,
        .capitalizesNouns = capitals == QStringLiteral("yes")};
}

QString calculationRemark(const Calculation& calculation, const EpochEstimate& estimate) {
    return QString(theoryText(std::string(estimate.formulaLimit)) + u' '
        + QString::fromStdString(calculation.remark))
        .trimmed();
}

} // namespace ringside
