// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-web/qt/qt_string.h"

#include "app/ringside-web/qt/qt_locale.h"

#include <cmath>
#include <cstdio>
#include <set>

namespace {

struct Placeholder {
    qsizetype begin = 0, end = 0;
    int number = 0;
    bool localized = false;
};

std::vector<Placeholder> placeholdersOf(const std::vector<QChar>& text) {
    const auto at = [&](qsizetype i) { return i < std::ssize(text) ? text[i].unicode() : u' '; };
    std::vector<Placeholder> all;
    for (qsizetype begin = 0; begin < std::ssize(text); ++begin) {
        if (at(begin) != u'%')
            continue;
        Placeholder found{begin, begin + 1, 0, at(begin + 1) == u'L'};
        found.end += found.localized ? 1 : 0;
        for (int digits = 0; digits < 2 && at(found.end) >= u'0' && at(found.end) <= u'9'; ++digits)
            found.number = 10 * found.number + (at(found.end++) - u'0');
        if (found.number > 0)
            all.push_back(found);
    }
    return all;
}

} // namespace

QString QString::fromUtf8(std::string_view text) {
    QString result;
    result.m_text.reserve(text.size());
    for (std::size_t i = 0; i < text.size();) {
        unsigned code = static_cast<unsigned char>(text[i++]);
        const int following = code < 0xC0 ? 0 : code < 0xE0 ? 1 : code < 0xF0 ? 2 : 3;
        code &= following == 0 ? 0xFFU : 0x3FU >> following;
        for (int k = 0; k < following && i < text.size(); ++k)
            code = code << 6 | (static_cast<unsigned char>(text[i++]) & 0x3FU);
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
        if (code >= 0xD800 && code < 0xDC00 && i + 1 < m_text.size())
            code = (code - 0xD7C0) << 10 | (m_text[++i].unicode() & 0x3FFU);
        const int following = code < 0x80 ? 0 : code < 0x800 ? 1 : code < 0x10000 ? 2 : 3;
        text += char(following == 0 ? code : 0xFF80U >> following | code >> 6 * following);
        for (int k = following - 1; k >= 0; --k)
            text += char(0x80 | (code >> 6 * k & 0x3F));
    }
    return text;
}

QString QString::number(double value, char format, int precision) {
    // Qt rounds exact halves away from zero, and printf to the even digit.
    const double nudged = value == 0 ? 0 : std::nextafter(value, 2 * value);
    char text[400];
    std::snprintf(text, sizeof text, format == 'f' ? "%.*f" : "%.*g", precision, nudged);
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
    const auto found
        = std::search(begin() + std::min(from, size()), end(), part.begin(), part.end());
    return found == end() && !part.isEmpty() ? -1 : found - begin();
}

QString QString::mid(qsizetype from, qsizetype count) const {
    from = std::clamp<qsizetype>(from, 0, size());
    QString part;
    part.m_text.assign(
        begin() + from, count < 0 || count > size() - from ? end() : begin() + from + count);
    return part;
}

QStringList QString::split(const QString& separator, Qt::SplitBehavior behavior) const {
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
    return last < first ? QString() : parts.mid(first, last - first + 1).join(separator);
}

QString QString::toLower() const {
    QString lower = *this;
    for (QChar& letter : lower.m_text)
        letter = letter.toLower();
    return lower;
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
    return from.isEmpty() || !contains(from) ? *this : *this = split(from).join(to);
}

QString& QString::remove(const QString& part, Qt::CaseSensitivity sensitivity) {
    if (sensitivity == Qt::CaseSensitive || part.isEmpty())
        return replace(part, {});
    for (qsizetype at = 0; (at = toLower().indexOf(part.toLower(), at)) >= 0;)
        *this = left(at) + mid(at + part.size());
    return *this;
}

QString QString::withNumber(qint64 value) const {
    return filled({number(value)}, contains("%L") ? QLocale().toString(value) : QString());
}

QString QString::filled(const std::vector<QString>& values, const QString& localized) const {
    const std::vector<Placeholder> placeholders = placeholdersOf(m_text);
    std::set<int> numbers;
    for (const Placeholder& placeholder : placeholders)
        numbers.insert(placeholder.number);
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
    from = std::clamp<qsizetype>(from, 0, size());
    return QStringList(
        begin() + from, count < 0 || count > size() - from ? end() : begin() + from + count);
}

QString QStringList::join(const QString& separator) const {
    QString text;
    for (const QString& part : *this)
        text += &part == data() ? part : separator + part;
    return text;
}
