// SPDX-License-Identifier: GPL-3.0-or-later
// Compiled against Qt and against the subset. Both programs must print the same.
#ifdef QT_CORE_LIB
#include <QColor>
#include <QLocale>
#include <QRectF>
#include <QRegularExpression>
#include <QStringList>
#else
#include "app/ringside-web/qt/qt_color.h"
#include "app/ringside-web/qt/qt_geometry.h"
#include "app/ringside-web/qt/qt_language.h"
#include "app/ringside-web/qt/qt_locale.h"
#include "app/ringside-web/qt/qt_regex.h"
#endif

#include <cmath>
#include <iostream>
#include <vector>

#define SHOW(expression) (std::cout << #expression << " = " << printed(expression) << '\n')

namespace {

std::string printed(const QString& text) {
    return '"' + text.toStdString() + '"';
}

std::string printed(const QStringList& list) {
    return std::to_string(list.size()) + ' ' + printed(list.join(u'|'));
}

std::string printed(double number) {
    return std::to_string(number);
}

void numbers() {
    std::vector<double> values{0, -0.0, -0.04, 1250, 999.5, 1e-5, 1e-4, 1234567.891, 1e21, 1e100,
        HUGE_VAL, -HUGE_VAL, std::nan(""), -std::nan("")};
    for (int i = -50; i < 400; ++i) // exact halves, and values just beside them
        values.insert(values.end(), {i / 8.0, i / 200.0, i * 25.0});
    for (const double value : values)
        for (const int precision : {0, 1, 2, 3, 6}) {
            SHOW(QString::number(value, 'f', precision));
            SHOW(QString::number(value, 'g', precision));
            SHOW(QLocale(QLocale::English).toString(value, 'f', precision));
            // Versions of Qt differ in the case of the exponent's letter.
            SHOW(QLocale(QLocale::German).toString(value, 'g', precision).toLower());
            SHOW(QLocale(QLocale::English).toString(value, 'g', precision).toLower());
        }
    SHOW(QLocale(QLocale::C).toString(-1234567));
    SHOW(QLocale(QLocale::German).toString(-1234567));
}

void placeholders() {
    SHOW(QString("%2 %1 %L1 %").arg(12345).arg("x"));
    SHOW(QString("%1 %L1").arg(1234.5));
    SHOW(QString("%L1").arg(~0ULL));
    SHOW(QString("%3 %1 %10").arg("%3", "b"));
    SHOW(QString("%1 %0").arg("a"));
    SHOW(QString("%100").arg("a"));
    SHOW(QStringLiteral("%L1").arg(1000).mid(1).chopped(3));
}

void positions() {
    const QString text("a, b,, c");
    for (const int from : {0, 3, 8, 9}) {
        SHOW(text.indexOf(QString(","), from));
        SHOW(text.indexOf(QString(""), from));
        for (const int count : {-2, -1, 0, 2, 20}) {
            SHOW(text.mid(from, count));
            SHOW(text.left(count));
            SHOW(text.split(u',').mid(from, count));
        }
    }
    for (int first = -4; first < 6; ++first)
        for (int last = -6; last < 6; ++last)
            SHOW(text.section(u',', first, last));
    SHOW(text.split(u',', Qt::SkipEmptyParts));
    SHOW(QString().split(u','));
    SHOW(text.endsWith(QLatin1String("longer than the text")));
    SHOW(QString(text).remove(QString()));
    SHOW(QString(text).replace(",", ",,"));
}

void characters() {
    for (const char* bytes : {"aä€😀", "\xEF\xBB\xBFx", "'\xC3'", "x\xE2\x82", "\x80\xFF",
             "\xC0\x80", "\xED\xA0\x80", "\xF4\x90\x80\x80"})
        SHOW(QString::fromStdString(bytes));
    SHOW(QString("😀").left(1) + QString("😀").mid(1));
    for (int code = 0; code <= 0xFFFF; ++code)
        if (QChar(code).isSpace())
            SHOW(code);
    for (const auto& [first, end] :
        {std::pair{1, 0x100}, {0x2000, 0x2100}, {0x2190, 0x2400}, {0x2500, 0x2800}})
        for (int code = first; code < end; ++code) {
            SHOW(QChar(code).toLower().unicode());
            if (code != u'µ' && code != u'ÿ')
                SHOW(QChar(code).toUpper().unicode());
        }
    SHOW(QString(QChar(u'Σ').toUpper()));
    SHOW(QString(" a \u202F\n b\u2009").simplified());
    SHOW(QString("α 3 SCHRITTE").remove("Schritte", Qt::CaseInsensitive));
    SHOW(QString("α GRÖSSE").contains("größe", Qt::CaseInsensitive));
    SHOW(QString("<a href=\"&\">").toHtmlEscaped());
}

/// The first five patterns are those of views/portable.
void patterns() {
    for (const char* pattern : {R"(\d+ %)", R"((?:^|\n)\d+\. )",
             R"(\[([^\]]*)\]\(([^)]*)\)[.,:]?\s*)", R"(\*|\[([^\]]*)\]\([^)]*\))",
             R"((\d) (?=(?:ms|µs|s|×|%|kB|MB|Mbit/s|Gbit/s)(?:\W|$)))", R"((\w{1,2}?)$)",
             R"(^(a)?[\s\S](?!b))"})
        for (const char* subject :
            {"", "1. [Look 😀](run/stage). *5 %*\n2. 3 µs, 4 sä, 6 steps, 7 s", "ab\ncd\n",
                "[a](b)\u00A0c"}) {
            const QRegularExpression regex((QString(pattern)));
            const QString text(subject);
            SHOW(text.split(regex, Qt::KeepEmptyParts));
            SHOW(QString(text).replace(
                regex, pattern[1] == 'd' || pattern[1] == '?' ? "\\n" : "<\\1>"));
            SHOW(regex.match(text).captured(2));
            SHOW(regex.match(text, text.size() / 2).capturedEnd());
        }
}

void geometryAndColours() {
    const std::vector<QRectF> rects{
        {}, {0, 0, 4, 4}, {1, 1, 2, 2}, {4, 0, 2, 2}, {5, 5, -3, -3}, {2, 0, 0, 4}};
    for (const QRectF& a : rects)
        for (const QRectF& b : rects) {
            SHOW(a.contains(b));
            SHOW(a.contains(b.center()));
            SHOW(a.intersects(b));
            SHOW((QRectF(a) |= b).width());
        }
    SHOW(QPointF(0.1 + 0.2, 1e-13) == QPointF(0.3, 0));
    SHOW(QPointF(1, 0) == QPointF(1.001, 0));
    SHOW(qRound(-2.5));
    for (int i = 0; i <= 1000; ++i)
        SHOW(QColor::fromRgbF(float(i) / 1000, 0.5F, QColor(0x1F78C4).blueF()).name());
}

} // namespace

int main() {
#ifdef QT_CORE_LIB
    QLocale::setDefault(QLocale::German);
#else
    installLanguage("de", {});
#endif
    numbers();
    placeholders();
    positions();
    characters();
    patterns();
    geometryAndColours();
}
