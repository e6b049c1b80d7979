// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/page/page_form.h"

#include "engine/base/error.h"
#include "views/portable/page/page_colors.h"
#include "views/portable/page/page_text.h"

#include <QCryptographicHash>
#include <QFile>

namespace ringside {

namespace {

std::string resource(const std::string& name) {
    QFile file(QStringLiteral(":/ringside/page/") + QString::fromStdString(name));
    if (!file.open(QIODevice::ReadOnly))
        throw FileError("Missing built-in resource " + name + '.');
    return file.readAll().toStdString();
}

/// Puts values in the places of {{names}}, in one pass: braces within a value stay text.
std::string filled(std::string_view form, const PageValues& values) {
    std::string text;
    for (std::size_t open; (open = form.find("{{")) != form.npos;) {
        const std::size_t close = form.find("}}", open);
        text += form.substr(0, open);
        text += values.at(std::string(form.substr(open + 2, close - open - 2)));
        form.remove_prefix(close + 2);
    }
    return text += form;
}

std::string hashOf(const std::string& text) {
    const auto hash
        = QCryptographicHash::hash(QByteArray::fromStdString(text), QCryptographicHash::Sha256);
    return "sha256-" + hash.toBase64().toStdString();
}

std::string styleOf(const PageForm& form) {
    std::string style = filled(resource("style.css"), pageColors(form.hues));
    for (const std::string& own : form.styles)
        style += resource(own);
    return style;
}

std::string scriptOf(const PageForm& form) {
    std::vector<std::string> parts{"scene.js", "run.js", "clock.js", "pens.js", "timeline.js",
        "panel.js", "charts.js", "descriptions.js", "stage_card.js", "diagrams.js", "player.js",
        "controls.js"};
    parts.insert(parts.end(), form.scripts.begin(), form.scripts.end());
    std::string text
        = "'use strict';\n" + resource("page_data.js") + "readPageData().then(page => {\n";
    for (const std::string& part : parts)
        text += resource(part);
    return text + "});\n";
}

std::string licenceText() {
    return escaped(
        PageText::tr("Made with Ringside %1, free software under the GNU General Public License, "
                     "version 3 or later. The player's source code is included in this file and is "
                     "also available under the MIT licence. The recorded data belongs to its "
                     "author. This page makes no network requests.")
            .arg(QCoreApplication::applicationVersion()));
}

} // namespace

std::string finishedPage(const PageForm& form, const PagePhrases& phrases, PageValues values) {
    for (const auto& [name, phrase] : phrases)
        values.emplace(name, escaped(phrase));
    values["licence"] = licenceText();
    values["version"] = escaped(QCoreApplication::applicationVersion());
    values["style"] = styleOf(form);
    values["script"] = scriptOf(form);
    values["style-hash"] = hashOf(values["style"]);
    values["script-hash"] = hashOf(values["script"]);
    values["head"] = filled(resource("head.html"), values);
    values["player"] = filled(resource("player.html"), values);
    values["side"] = filled(resource("side.html"), values);
    return filled(resource(form.markup), values);
}

std::string inBlock(std::string json) {
    for (std::size_t at = 0; (at = json.find('<', at)) != json.npos;)
        json.replace(at, 1, "\\u003c");
    return json;
}

} // namespace ringside
