// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/ringside-web/qt/qt_string.h"

#include <cstdint>

class QLocale {
public:
    enum Language : std::uint8_t { C, English, German };

    QLocale();
    QLocale(Language language)
        : m_language(language) { }

    Language language() const { return m_language; }
    QString decimalPoint() const { return m_language == German ? "," : "."; }
    QString toString(double value, qt_subset::NumberFormat format = 'g', int precision = 6) const {
        return localized(QString::number(value, format, precision));
    }
    QString toString(std::integral auto value) const { return localized(QString::number(value)); }

private:
    friend class QString;
    QString localized(const QString& number) const;
    Language m_language;
};

class QCoreApplication {
public:
    static QString translate(
        const char* context, const char* text, const char* comment = nullptr, int count = -1);
    static QString applicationVersion();
};

#define QT_TRANSLATE_NOOP(context, text) text
#define QT_TRANSLATE_N_NOOP(context, text) text
#define Q_DECLARE_TR_FUNCTIONS(context)                                                            \
public:                                                                                            \
    static QString tr(const char* text, const char* comment = nullptr, int count = -1) {           \
        return QCoreApplication::translate(#context, text, comment, count);                        \
    }                                                                                              \
                                                                                                   \
private:
