// SPDX-License-Identifier: GPL-3.0-or-later
// Each use that the subset rejects at run time must throw std::invalid_argument and name the use.
#include "app/ringside-web/qt/qt_color.h"
#include "app/ringside-web/qt/qt_regex.h"

#include <iostream>

#define REJECTS(expression, use)                                                                   \
    expectRejection(#expression, use, [&] { static_cast<void>(expression); })

namespace {

int failures = 0;

void expectRejection(std::string_view name, std::string_view use, const auto& action) {
    std::string message = "no exception";
    try {
        action();
    } catch (const std::invalid_argument& error) {
        message = error.what();
    }
    if (message.find(use) != std::string::npos)
        return;
    std::cerr << name << ": expected \"" << use << "\", got \"" << message << "\"\n";
    ++failures;
}

void strings() {
    QString text("a,b");
    REJECTS(text.split(""), "empty separator");
    REJECTS(text.section("", 0), "empty separator");
    REJECTS(text.section(",", -3), "section before the start");
    REJECTS(text.replace("", "x"), "replacing an empty string");
    REJECTS(text.mid(-1), "negative position in mid()");
    REJECTS(text.indexOf("b", -1), "negative position in indexOf()");
    REJECTS(text.chopped(4), "chopped()");
    REJECTS(text.chopped(-1), "chopped()");
    REJECTS(text[3], "index outside");
    REJECTS(text.split(",").mid(-1), "negative position in mid()");
    REJECTS(text.split(",").value(-1), "negative position in value()");
    REJECTS(QString::fromUtf8("a", -1), "negative size");
    REJECTS(QString("%100 %2").arg("a", "b"), "three digits");
    REJECTS(QLatin1Char('\xE9'), "non-ASCII byte");
    REJECTS(QChar(0x1F600), "more than 16 bits");
    REJECTS(QString("Σ").toLower(), "case conversion");
    REJECTS(QChar(u'µ').toUpper(), "case conversion");
    REJECTS(text.contains("σ", Qt::CaseInsensitive), "case conversion");
    REJECTS(QString("\u212A").contains("k", Qt::CaseInsensitive), "case conversion");
}

void numbers() {
    REJECTS(QString::number(0.1, 'g', -128), "precision");
    REJECTS(QString::number(0.1, 'f', 16), "precision");
    REJECTS(QString::number(0x1p50 + 0.25, 'f', 1), "beyond 15 significant digits");
    REJECTS(QColor::fromRgbF(1.5F, 0, 0), "colour channels");
}

void patterns() {
    const std::vector<std::pair<const char*, const char*>> rejected{{R"(\p{L})", "escapes"},
        {R"(\Aa)", "escapes"}, {R"(\bword)", "escapes"}, {R"([\h])", "escapes"},
        {R"((a)\1)", "escapes"}, {"a\\", "escapes"}, {"(?i)a", "special groups"},
        {"(?<=a)b", "special groups"}, {"(?<name>a)", "special groups"},
        {"(*UCP)a", "special groups"}, {"a++", "possessive"}, {"a{1,2}+", "possessive"},
        {"[[:alpha:]]", "POSIX"}, {"[]a]", "start of a class"}, {"[^]a]", "start of a class"},
        {"a.b", "wildcard"}, {"(?:(a)|b)+", "repeated groups"}, {"😀", "surrogate pair"},
        {"a{,2}", "invalid in ECMAScript"}, {"(a", "invalid in ECMAScript"}};
    for (const auto& entry : rejected)
        expectRejection(entry.first, entry.second, [&] { return QRegularExpression(entry.first); });
}

void matches() {
    QString text("ab");
    REJECTS(text.replace(QRegularExpression("x*"), "-"), "empty match in replace()");
    REJECTS(text.split(QRegularExpression("(?=b)"), Qt::KeepEmptyParts), "empty match in split()");
    REJECTS(text.replace(QRegularExpression("(a)(b)"), "\\2"), "references other than");
    REJECTS(text.replace(QRegularExpression("(a)"), "\\10"), "references other than");
    REJECTS(text.replace(QRegularExpression("a"), "\\1"), "references other than");
    REJECTS(QRegularExpression("a").match(text, -1), "match offset");
    REJECTS(QRegularExpression("a").match(text, 3), "match offset");
    REJECTS(QRegularExpression("[^a]").match("😀"), "splits a surrogate pair");
}

} // namespace

int main() {
    strings();
    numbers();
    patterns();
    matches();
    return failures == 0 ? 0 : 1;
}
