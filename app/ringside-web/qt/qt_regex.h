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
    QStringList m_groups;
    qsizetype m_begin = -1, m_end = -1;
};

/// Patterns must mean the same in PCRE and ECMAScript, and must not match the empty string.
class QRegularExpression {
public:
    explicit QRegularExpression(const QString& pattern);
    ~QRegularExpression();
    QRegularExpressionMatch match(const QString& text, qsizetype from = 0) const;

private:
    struct Compiled;
    std::unique_ptr<Compiled> m_compiled;
};
