// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QCoreApplication>
#include <QString>

#include <map>
#include <string>

namespace ringside {

/// Markup and texts by the names that stand in {{ }}.
using PageValues = std::map<std::string, std::string>;
/// The page's words by the names that its markup and its scripts use.
using PagePhrases = std::map<std::string, QString>;

/// Context of the page's own words; those of the stage are the window's.
struct PageText {
    Q_DECLARE_TR_FUNCTIONS(PageText)
};

/// The words of the page's frame and player by the names that resources/page uses for them, in the
/// language of the window.
PagePhrases pagePhrases();

/// Text in a page: no character of it is markup.
inline std::string escaped(const QString& text) {
    return text.toHtmlEscaped().toStdString();
}

} // namespace ringside
