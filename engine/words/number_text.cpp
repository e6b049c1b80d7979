// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/words/number_text.h"

#include "engine/scenario/quantity_text.h"
#include "engine/scenario/schema/quantity_parser.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

struct UnitText {
    Q_DECLARE_TR_FUNCTIONS(UnitText)
};

} // namespace

QString readerText(const std::string& number) {
    return QString::fromStdString(number)
        .replace(QLatin1Char('.'), QLocale().decimalPoint())
        .replace(QStringLiteral(" us"), QString::fromUtf8(" µs"));
}

QString durationText(double seconds) {
    return readerText(timeText(std::max(0.0, seconds)));
}

QString roughText(double seconds) {
    constexpr double minute = 60, hour = 60 * minute, fewSeconds = 10, manySeconds = 50;
    const auto whole = [](double value) { return std::max(1, int(std::lround(value))); };
    return seconds < fewSeconds ? QStringLiteral("%1 s").arg(whole(seconds))
        : seconds < manySeconds ? QStringLiteral("%1 s").arg(5 * whole(seconds / 5))
        : seconds < 1.5 * hour  ? QStringLiteral("%1 min").arg(whole(seconds / minute))
                                : QStringLiteral("%1 h").arg(whole(seconds / hour));
}

QString bytesText(double bytes) {
    return readerText(byteText(std::max(0.0, bytes)));
}

QString countText(std::int64_t count) {
    const QLocale reader;
    return (reader.language() == QLocale::C ? QLocale(QLocale::English) : reader)
        .toString(qlonglong(count));
}

QString pluralText(int count, QString singular, QString plural) {
    return (count == 1 ? singular : plural).replace(QStringLiteral("%n"), QString::number(count));
}

QString workersText(int workers) {
    return workers == 1 ? QCoreApplication::translate("StatusSentence", "1 worker")
                        : QCoreApplication::translate("StatusSentence", "%1 workers").arg(workers);
}

QString rateText(double bitsPerSecond) {
    return readerText(bitRateText(bitsPerSecond));
}

QString shareText(double share) {
    const double percent = share * 100;
    const double parts = percent < 9.95 || (percent > 99 && percent < 100) ? 10 : 1;
    return QLocale().toString(std::round(percent * parts) / parts, 'g', 4) + QStringLiteral(" %");
}

QString unitText(double value, Unit unit) {
    switch (unit) {
    case Unit::None:
    case Unit::Seconds:
    case Unit::Bytes:
    case Unit::BitsPerSecond:
        return readerText(exactText(value, unit));
    case Unit::Samples:
        return pluralText(int(value), UnitText::tr("%n sample"), UnitText::tr("%n samples"));
    case Unit::Steps:
        return pluralText(int(value), UnitText::tr("%n step"), UnitText::tr("%n steps"));
    case Unit::Epochs:
        if (value != std::floor(value))
            return QCoreApplication::translate("UnitText", "%1 epochs")
                .arg(readerText(exactText(value, Unit::None)));
        return pluralText(int(value), UnitText::tr("%n epoch"), UnitText::tr("%n epochs"));
    case Unit::Rounds:
        return pluralText(int(value), UnitText::tr("%n round"), UnitText::tr("%n rounds"));
    case Unit::Workers:
        return pluralText(int(value), UnitText::tr("%n worker"), UnitText::tr("%n workers"));
    case Unit::Servers:
        return pluralText(int(value), UnitText::tr("%n server"), UnitText::tr("%n servers"));
    }
    return {};
}

/// "1.000" is a thousand where countText() writes it so, but "0.001" and "1.5" are fractions.
static QString withoutGrouping(const QString& text) {
    const std::string typed = text.toStdString();
    const std::size_t end = std::min(typed.size(),
        typed.find_first_not_of(
            QLocale().decimalPoint() == QStringLiteral(",") ? "0123456789." : "0123456789,"));
    std::string digits = typed.substr(0, end);
    std::erase_if(digits, [](char one) { return one == '.' || one == ','; });
    constexpr std::size_t maxDigits = 18;
    return !digits.empty() && digits.size() <= maxDigits
            && countText(std::stoll(digits)).toStdString() == typed.substr(0, end)
        ? QString::fromStdString(digits + typed.substr(end))
        : text;
}

std::optional<double> valueOf(const QString& text, Unit unit) {
    QString plain
        = withoutGrouping(text.trimmed()).replace(QLocale().decimalPoint(), QStringLiteral("."));
    if (unit != Unit::None && symbolOf(unit).empty()) // the translated word for what is counted
        for (const double count : {2.0, 1.0})
            plain.remove(unitText(count, unit).mid(1).trimmed(), Qt::CaseInsensitive);
    if (unit == Unit::Seconds && !plain.endsWith(u"min")
        && (plain.endsWith(u'm') || plain.endsWith(u'u') || plain.endsWith(u'n')
            || plain.endsWith(u'\u00B5')))
        plain += u's'; // the box shows how a bare prefix was read
    const auto value
        = parseQuantity(plain.toStdString(), {.unit = unit, .factor = unit == Unit::None}).value;
    if (value || !symbolOf(unit).empty())
        return value;
    return parseQuantity(plain.toStdString(), {.unit = unit, .whole = true}).value;
}

double roundedToDigits(double value, int digits) {
    if (value == 0)
        return 0;
    // Powers of ten above 1 are exact, so 0.0003 comes out as it is typed.
    const double exponent = std::floor(std::log10(std::abs(value))) + 1 - digits;
    const double scale = std::pow(10, std::abs(exponent));
    return exponent < 0 ? std::round(value * scale) / scale : std::round(value / scale) * scale;
}

} // namespace ringside
