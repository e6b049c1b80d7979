// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/ringside-web/qt/qt_string.h"

#include <memory>

class QRegularExpressionMatch {
public:
    bool hasMatch() const { return m_end >= 0; }
    QString captured(int group) const { return m_groups.value(group); }
    qsizetype capturedStart() const { return m_begin; }
    qsizetype capturedEnd() const { return m_end; }

private:
    friend class QRegularExpression;
    friend class QString;
    QStringList m_groups;
    qsizetype m_begin = -1, m_end = -1;
};

/// Accepts only syntax that means the same in PCRE and ECMAScript. QString::split() and
/// QString::replace() reject an empty match.
class QRegularExpression {
public:
    explicit QRegularExpression(const QString& pattern);
    ~QRegularExpression();
    QRegularExpressionMatch match(const QString& text, qsizetype from = 0) const;

private:
    struct Compiled;
    std::unique_ptr<Compiled> m_compiled;
};
