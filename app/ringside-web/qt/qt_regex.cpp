// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-web/qt/qt_regex.h"

#include <regex>

namespace {

/// One wide character per code unit, so that positions are those of the QString.
std::wstring widened(const QString& text) {
    std::wstring wide;
    for (const QChar letter : text)
        wide += wchar_t(letter.unicode());
    return wide;
}

} // namespace

struct QRegularExpression::Compiled {
    std::wregex regex;
};

QRegularExpression::QRegularExpression(const QString& pattern)
    : m_compiled(std::make_unique<Compiled>(Compiled{std::wregex(widened(pattern))})) { }

QRegularExpression::~QRegularExpression() = default;

QRegularExpressionMatch QRegularExpression::match(const QString& text, qsizetype from) const {
    namespace flags = std::regex_constants;
    const std::wstring wide = widened(text);
    std::wsmatch groups;
    QRegularExpressionMatch result;
    if (!std::regex_search(wide.begin() + from, wide.end(), groups, m_compiled->regex,
            from > 0 ? flags::match_not_bol : flags::match_default))
        return result;
    for (const std::wssub_match& group : groups)
        result.m_groups << text.mid(group.first - wide.begin(), group.length());
    result.m_begin = groups[0].first - wide.begin();
    result.m_end = groups[0].second - wide.begin();
    return result;
}

QStringList QString::split(const QRegularExpression& separator, Qt::SplitBehavior behavior) const {
    QStringList parts;
    qsizetype from = 0;
    for (auto found = separator.match(*this); found.hasMatch();
         found = separator.match(*this, from)) {
        parts << mid(from, found.capturedStart() - from);
        from = found.capturedEnd();
    }
    parts << mid(from);
    if (behavior == Qt::SkipEmptyParts)
        std::erase(parts, QString());
    return parts;
}

QString& QString::replace(const QRegularExpression& from, const QString& to) {
    QString result;
    qsizetype done = 0;
    for (auto found = from.match(*this); found.hasMatch(); found = from.match(*this, done)) {
        result += mid(done, found.capturedStart() - done);
        result += QString(to).replace("\\1", found.captured(1));
        done = found.capturedEnd();
    }
    return *this = result + mid(done);
}
