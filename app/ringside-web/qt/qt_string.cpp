// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-web/qt/qt_string.h"

#include "app/ringside-web/qt/qt_locale.h"

#include <array>
#include <cmath>
#include <cstdio>
#include <cstring>
#include <set>

using qt_subset::require;

namespace {

struct Placeholder {
    qsizetype begin = 0, end = 0;
    int number = 0;
    bool localized = false;
};

bool isDigit(char16_t code) {
    return code >= u'0' && code <= u'9';
}

std::vector<Placeholder> placeholdersOf(const std::vector<QChar>& text) {
    const auto at = [&](qsizetype i) { return i < std::ssize(text) ? text[i].unicode() : u' '; };
    std::vector<Placeholder> all;
    for (qsizetype begin = 0; begin < std::ssize(text); ++begin) {
        if (at(begin) != u'%')
            continue;
        Placeholder found{begin, begin + 1, 0, at(begin + 1) == u'L'};
        found.end += found.localized ? 1 : 0;
        const qsizetype first = found.end;
        while (found.end < first + 2 && isDigit(at(found.end)))
            found.number = 10 * found.number + (at(found.end++) - u'0');
        if (found.end > first)
            all.push_back(found);
    }
    return all;
}

/// The code point at the start of `text` and its length in bytes. An invalid byte is U+FFFD.
std::pair<unsigned, std::size_t> decodeUtf8(std::string_view text) {
    constexpr std::pair<unsigned, std::size_t> invalid{0xFFFD, 1};
    constexpr std::array<unsigned, 4> minimum{0, 0x80, 0x800, 0x10000};
    unsigned code = static_cast<unsigned char>(text[0]);
    if (code < 0x80)
        return {code, 1};
    const std::size_t following = code < 0xE0 ? 1 : code < 0xF0 ? 2 : 3;
    if (code < 0xC0 || code > 0xF4 || following >= text.size())
        return invalid;
    code &= 0x3FU >> following;
    for (const char byte : text.substr(1, following)) {
        if ((byte & 0xC0) != 0x80)
            return invalid;
        code = code << 6 | (static_cast<unsigned char>(byte) & 0x3FU);
    }
    if (code < minimum[following] || code > 0x10FFFF || (code >= 0xD800 && code < 0xE000))
        return invalid;
    return {code, following + 1};
}

/// Whether `value` lies exactly between two numbers with this many decimals, which count from the
/// point if `fixed`, and else from the first digit.
bool isTie(double value, bool fixed, int decimals) {
    constexpr int more = 40;
    char text[400];
    std::snprintf(text, sizeof text, fixed ? "%.*f" : "%.*e", decimals + more, value);
    const std::string_view digits(text, std::strcspn(text, "e"));
    return digits.ends_with('5' + std::string(more - 1, '0'));
}

/// Latin-1, general punctuation, arrows, operators and shapes.
bool hasKnownCase(char16_t code) {
    return code < 0x100 || (code >= 0x2000 && code < 0x2100) || (code >= 0x2190 && code < 0x2400)
        || (code >= 0x2500 && code < 0x2800);
}

} // namespace

bool QChar::isSpace() const {
    constexpr std::u16string_view others = u" \x85\xA0\u1680\u2028\u2029\u202F\u205F\u3000";
    return (m_code >= 9 && m_code <= 13) || (m_code >= 0x2000 && m_code <= 0x200A)
        || others.find(m_code) != std::u16string_view::npos;
}

bool QChar::isLetterFrom(int ascii, int latin1) const {
    require(hasKnownCase(m_code), "case conversion outside Latin-1");
    return (m_code >= ascii && m_code < ascii + 26)
        || (m_code >= latin1 && m_code < latin1 + 31 && m_code != latin1 + 23);
}

QChar QChar::toUpper() const {
    if (m_code == u'Σ') // begins some German labels
        return *this;
    require(m_code != u'µ' && m_code != u'ÿ', "case conversion outside Latin-1");
    return isLetterFrom(u'a', 0xE0) ? m_code - 32 : m_code;
}

QChar QChar::toLower() const {
    return isLetterFrom(u'A', 0xC0) ? m_code + 32 : m_code;
}

QString QString::fromUtf8(std::string_view text) {
    if (text.starts_with("\xEF\xBB\xBF"))
        text.remove_prefix(3);
    QString result;
    result.m_text.reserve(text.size());
    while (!text.empty()) {
        const auto [code, length] = decodeUtf8(text);
        text.remove_prefix(length);
        if (code > 0xFFFF)
            result.m_text.emplace_back(0xD7C0 + (code >> 10));
        result.m_text.emplace_back(code > 0xFFFF ? 0xDC00 + (code & 0x3FF) : code);
    }
    return result;
}

std::string QString::toStdString() const {
    std::string text;
    text.reserve(m_text.size());
    for (std::size_t i = 0; i < m_text.size(); ++i) {
        unsigned code = m_text[i].unicode();
        if (code >> 10 == 0x36 && i + 1 < m_text.size() && m_text[i + 1].unicode() >> 10 == 0x37)
            code = (code - 0xD7C0) << 10 | (m_text[++i].unicode() & 0x3FFU);
        else if (code >= 0xD800 && code < 0xE000) // half of a surrogate pair
            code = '?';
        const int following = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
        text += char(following == 0 ? code : 0xFF80U >> following | code >> 6 * following);
        for (int k = following - 1; k >= 0; --k)
            text += char(0x80 | (code >> 6 * k & 0x3F));
    }
    return text;
}

QString QString::number(double value, qt_subset::NumberFormat format, int precision) {
    require(precision >= 0 && precision <= 15, "a precision outside 0 to 15");
    if (std::isnan(value))
        return "nan";
    if (value == 0)
        value = 0; // drops the sign
    // Qt rounds exact halves away from zero, and printf to the even digit.
    if (isTie(value, format.fixed, format.fixed ? precision : std::max(precision - 1, 0))) {
        require(!format.fixed || std::abs(value) * std::pow(10, precision) < 1e15,
            "rounding a half beyond 15 significant digits");
        value = std::nextafter(value, 2 * value);
    }
    char text[400];
    std::snprintf(text, sizeof text, format.fixed ? "%.*f" : "%.*g", precision, value);
    return text;
}

QString QString::toHtmlEscaped() const {
    return QString(*this)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
}

qsizetype QString::indexOf(const QString& part, qsizetype from) const {
    require(from >= 0, "a negative position in indexOf()");
    if (from > size())
        return -1;
    const auto found = std::search(begin() + from, end(), part.begin(), part.end());
    return found == end() && !part.isEmpty() ? -1 : found - begin();
}

QString QString::mid(qsizetype from, qsizetype count) const {
    require(from >= 0, "a negative position in mid()");
    from = std::min(from, size());
    QString part;
    part.m_text.assign(
        begin() + from, count < 0 || count > size() - from ? end() : begin() + from + count);
    return part;
}

QStringList QString::split(const QString& separator, Qt::SplitBehavior behavior) const {
    require(!separator.isEmpty(), "an empty separator");
    QStringList parts;
    qsizetype from = 0;
    for (qsizetype at = indexOf(separator); at >= 0; at = indexOf(separator, from)) {
        parts << mid(from, at - from);
        from = at + separator.size();
    }
    parts << mid(from);
    if (behavior == Qt::SkipEmptyParts)
        std::erase(parts, QString());
    return parts;
}

QString QString::section(const QString& separator, qsizetype first, qsizetype last) const {
    const QStringList parts = split(separator);
    first += first < 0 ? parts.size() : 0;
    last += last < 0 ? parts.size() : 0;
    require(first >= 0, "a section before the start of the string");
    return last < first ? QString() : parts.mid(first, last - first + 1).join(separator);
}

QString QString::toLower() const {
    QString lower = *this;
    for (QChar& letter : lower.m_text)
        letter = letter.toLower();
    return lower;
}

QString QString::folded() const {
    constexpr std::u16string_view foldedLikeLatin1 = u"\u0178\u017F\u039C\u03BC\u1E9E\u212A\u212B";
    QString result = *this;
    for (QChar& letter : result.m_text) {
        require(foldedLikeLatin1.find(letter.unicode()) == std::u16string_view::npos,
            "case conversion outside Latin-1");
        letter = letter.unicode() < 0x100 ? letter.toLower() : letter;
    }
    return result;
}

QString QString::trimmed() const {
    qsizetype from = 0, to = size();
    while (from < to && m_text[from].isSpace())
        ++from;
    while (from < to && m_text[to - 1].isSpace())
        --to;
    return mid(from, to - from);
}

QString QString::simplified() const {
    QString plain;
    for (const QChar letter : trimmed())
        if (!letter.isSpace() || plain.m_text.back() != u' ')
            plain.m_text.push_back(letter.isSpace() ? u' ' : letter);
    return plain;
}

QString& QString::replace(const QString& from, const QString& to) {
    require(!from.isEmpty(), "replacing an empty string");
    return !contains(from) ? *this : *this = split(from).join(to);
}

QString& QString::remove(const QString& part, Qt::CaseSensitivity sensitivity) {
    if (part.isEmpty())
        return *this;
    if (sensitivity == Qt::CaseSensitive)
        return replace(part, {});
    for (qsizetype at = 0; (at = folded().indexOf(part.toLower(), at)) >= 0;)
        *this = left(at) + mid(at + part.size());
    return *this;
}

QString QString::localized(const QString& number) const {
    return contains("%L") ? QLocale().localized(number) : QString();
}

QString QString::filled(const std::vector<QString>& values, const QString& localized) const {
    const std::vector<Placeholder> placeholders = placeholdersOf(m_text);
    std::set<int> numbers;
    for (const Placeholder& placeholder : placeholders) {
        numbers.insert(placeholder.number);
        require(values.size() == 1 || placeholder.end == size()
                || !isDigit(m_text[placeholder.end].unicode()),
            "a placeholder with three digits");
    }
    QString result;
    qsizetype from = 0;
    for (const Placeholder& placeholder : placeholders) {
        const auto rank = std::distance(numbers.begin(), numbers.find(placeholder.number));
        if (rank >= std::ssize(values))
            continue;
        result += mid(from, placeholder.begin - from);
        result += placeholder.localized && !localized.isEmpty() ? localized : values[rank];
        from = placeholder.end;
    }
    return result += mid(from);
}

QStringList QStringList::mid(qsizetype from, qsizetype count) const {
    require(from >= 0, "a negative position in mid()");
    from = std::min(from, size());
    return QStringList(
        begin() + from, count < 0 || count > size() - from ? end() : begin() + from + count);
}

QString QStringList::join(const QString& separator) const {
    QString text;
    for (const QString& part : *this)
        text += &part == data() ? part : separator + part;
    return text;
}
