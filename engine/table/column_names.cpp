// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/table/column_names.h"

#include "engine/base/text_encoding.h"

#include <algorithm>
#include <string>
#include <vector>

namespace ringside {

namespace {

/// Splits at punctuation and camelCase humps, and folds the case.
std::vector<std::string> nameWords(std::string_view name) {
    std::vector<std::string> words{""};
    char previous = 0;
    for (const char c : name) {
        const bool punctuation = std::string_view(" _-.:()[]/'").find(c) != name.npos;
        if (punctuation || (c >= 'A' && c <= 'Z' && previous >= 'a' && previous <= 'z'))
            words.emplace_back();
        if (!punctuation)
            words.back() += c;
        previous = c;
    }
    std::erase(words, "");
    std::ranges::transform(words, words.begin(), foldedText);
    return words;
}

/// `list` has a space before and after each word.
bool isListed(const std::string& word, std::string_view list) {
    return list.find(' ' + word + ' ') != list.npos;
}

bool hasListedWord(std::string_view name, std::string_view list) {
    return std::ranges::any_of(
        nameWords(name), [list](const std::string& word) { return isListed(word, list); });
}

} // namespace

LabelHint labelHint(std::string_view name) {
    constexpr std::string_view certain = " label labels target targets ",
                               likely
        = " class classes klasse classe clase classification outcome survived diagnosis species "
          "churn attrition exited response y ",
                               weak = " category kategorie type kind variety cultivar digit letter "
                                      "quality result output status price preis medv mpg income ";
    const std::vector<std::string> words = nameWords(name);
    const auto has = [&](std::string_view list) {
        return std::ranges::any_of(
            words, [list](const auto& word) { return isListed(word, list); });
    };
    if (words.size() == 1)
        return has(certain) ? LabelHint::Certain
            : has(likely)   ? LabelHint::Likely
            : has(weak)     ? LabelHint::Weak
                            : LabelHint::None;
    if (has(certain) || (!words.empty() && words.front() == "class"))
        return LabelHint::Likely;
    return has(" class price value ") ? LabelHint::Weak : LabelHint::None;
}

bool isIdName(std::string_view name) {
    const std::vector<std::string> words = nameWords(name);
    std::string joined;
    for (const std::string& word : words)
        joined += word;
    return !words.empty()
        && (isListed(words.front(), " id unnamed ") || isListed(words.back(), " id uuid ")
            || isListed(joined,
                " # index idx row rowid rownumber rownames no nr sno slno serialno passengerid "
                "customerid userid patientid sampleid "));
}

bool isEventName(std::string_view name) {
    return hasListedWord(name,
        " default defaulted fraud fraudulent purchase purchased approved approval accepted admit "
        "admitted stroke death died dead survival survived spam subscribed converted clicked left "
        "bankrupt disease failure failed passed churn churned attrition satisfaction satisfied "
        "success malignant cancer diabetes hired placed outcome diagnosis ");
}

bool isResultName(std::string_view name, bool compounds) {
    const std::vector<std::string> words = nameWords(name);
    return !words.empty() && (compounds || words.size() == 1) && !isAttributeName(name)
        && isListed(words.back(),
            " sales charges expenses salary wage profit revenue cost rent tip strength yield rings "
            "cnt score rating grade risk status result outcome quality ");
}

bool isAttributeName(std::string_view name) {
    return labelHint(name) == LabelHint::None
        && hasListedWord(name,
            " sex gender male female age race ethnicity married marital geschlecht year yr season "
            "quarter month mnth week weekday day hour hr minute time date jahr monat region "
            "country state city ");
}

bool isCounterName(std::string_view name) {
    const std::vector<std::string> words = nameWords(name);
    return words.size() == 2
        && isListed(words.front(),
            " sample row record serial case patient subject observation obs specimen participant "
            "customer order invoice ")
        && isListed(words.back(), " number no nr num # index ");
}

} // namespace ringside
