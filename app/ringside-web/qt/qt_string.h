// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <concepts>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

using qsizetype = std::ptrdiff_t;
using qint64 = long long;
using qlonglong = long long;

namespace Qt {
enum SplitBehavior : bool { KeepEmptyParts, SkipEmptyParts };
enum CaseSensitivity : bool { CaseInsensitive, CaseSensitive };
} // namespace Qt

class QRegularExpression;
class QStringList;

/// A UTF-16 code unit. Case conversion covers Latin-1.
class QChar {
public:
    static constexpr char16_t Nbsp = 0xA0;

    constexpr QChar() = default;
    constexpr QChar(std::integral auto code)
        : m_code(char16_t(code)) { }
    constexpr char16_t unicode() const { return m_code; }
    bool isSpace() const {
        return m_code == u' ' || m_code == Nbsp || (m_code >= 9 && m_code <= 13);
    }
    QChar toUpper() const { return isLetterFrom(u'a', 0xE0) ? m_code - 32 : m_code; }
    QChar toLower() const { return isLetterFrom(u'A', 0xC0) ? m_code + 32 : m_code; }
    bool operator==(const QChar&) const = default;

private:
    bool isLetterFrom(int ascii, int latin1) const {
        return (m_code >= ascii && m_code < ascii + 26)
            || (m_code >= latin1 && m_code < latin1 + 31 && m_code != latin1 + 23);
    }
    char16_t m_code = 0;
};
using QLatin1Char = QChar;

class QString {
public:
    QString() = default;
    QString(const char* utf8)
        : QString(fromUtf8(utf8)) { }
    QString(const char16_t* text)
        : QString(std::u16string_view(text)) { }
    QString(QChar letter)
        : m_text{letter} { }
    template <typename Char>
    requires std::same_as<Char, char> || std::same_as<Char, char16_t> QString(Char letter)
        : m_text{letter} { }
    explicit QString(std::u16string_view text)
        : m_text(text.begin(), text.end()) { }

    static QString fromUtf8(std::string_view text);
    static QString fromUtf8(const char* text, qsizetype size) {
        return fromUtf8({text, std::size_t(size)});
    }
    static QString fromLatin1(auto... ascii) { return fromUtf8(ascii...); }
    static QString fromStdString(const std::string& text) { return fromUtf8(text); }
    static QString number(std::integral auto value) { return fromUtf8(std::to_string(value)); }
    static QString number(double value, char format = 'g', int precision = 6);
    std::string toStdString() const;
    QString toHtmlEscaped() const;

    bool isEmpty() const { return m_text.empty(); }
    qsizetype size() const { return std::ssize(m_text); }
    void clear() { m_text.clear(); }
    QChar& operator[](qsizetype index) { return m_text[std::size_t(index)]; }
    auto begin() const { return m_text.begin(); }
    auto end() const { return m_text.end(); }

    qsizetype indexOf(const QString& part, qsizetype from = 0) const;
    bool contains(const QString& part, Qt::CaseSensitivity sensitivity = Qt::CaseSensitive) const {
        return sensitivity == Qt::CaseSensitive ? indexOf(part) >= 0
                                                : toLower().contains(part.toLower());
    }
    bool startsWith(const QString& part) const { return left(part.size()) == part; }
    bool endsWith(const QString& part) const { return mid(size() - part.size()) == part; }
    QString mid(qsizetype from, qsizetype count = -1) const;
    QString left(qsizetype count) const { return mid(0, count); }
    QString chopped(qsizetype count) const { return left(size() - count); }
    QString section(const QString& separator, qsizetype first, qsizetype last = -1) const;
    QStringList split(
        const QString& separator, Qt::SplitBehavior behavior = Qt::KeepEmptyParts) const;
    QStringList split(const QRegularExpression& separator, Qt::SplitBehavior behavior) const;

    QString toLower() const;
    QString trimmed() const;
    QString simplified() const;
    QString& replace(const QString& from, const QString& to);
    /// "\1" in `to` stands for the first group.
    QString& replace(const QRegularExpression& from, const QString& to);
    QString& remove(const QString& part, Qt::CaseSensitivity sensitivity = Qt::CaseSensitive);

    /// Fills in the lowest-numbered placeholders, in one pass.
    QString arg(const QString& first, const std::convertible_to<QString> auto&... more) const {
        return filled({first, QString(more)...}, {});
    }
    template <std::integral Number>
    requires(sizeof(Number) > sizeof(char16_t)) QString arg(Number value)
    const { return withNumber(qint64(value)); }
    QString arg(std::floating_point auto value) const { return arg(number(double(value))); }

    QString& operator+=(const QString& more) {
        m_text.insert(m_text.end(), more.begin(), more.end());
        return *this;
    }
    friend QString operator+(QString first, const QString& second) { return first += second; }
    friend bool operator==(const QString& a, const QString& b) { return a.m_text == b.m_text; }
    friend bool operator<(const QString& a, const QString& b) {
        return std::ranges::lexicographical_compare(a, b, {}, &QChar::unicode, &QChar::unicode);
    }

private:
    QString withNumber(qint64 value) const;
    /// `localized`, unless empty, goes into placeholders written as %L1.
    QString filled(const std::vector<QString>& values, const QString& localized) const;

    std::vector<QChar> m_text;
};
using QLatin1String = QString;
#define QStringLiteral(text) QString(u"" text)

class QStringList : public std::vector<QString> {
public:
    using vector::vector;
    QStringList& operator<<(const QString& text) { return *this += text; }
    QStringList& operator+=(const QString& text) {
        push_back(text);
        return *this;
    }
    friend QStringList operator+(QStringList first, const QStringList& second) {
        first.insert(first.end(), second.begin(), second.end());
        return first;
    }
    bool isEmpty() const { return empty(); }
    qsizetype size() const { return qsizetype(vector::size()); }
    const QString& first() const { return front(); }
    const QString& last() const { return back(); }
    QString value(qsizetype index) const { return index < size() ? at(index) : QString(); }
    QStringList mid(qsizetype from, qsizetype count = -1) const;
    QString join(const QString& separator) const;
};
