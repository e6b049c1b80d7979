// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-web/qt/qt_locale.h"

namespace {

QLocale::Language defaultLanguage = QLocale::English;
QCoreApplication::Translations installed;

} // namespace

QLocale::QLocale()
    : m_language(defaultLanguage) { }

void QLocale::setDefault(const QLocale& locale) {
    defaultLanguage = locale.language();
}

QString QLocale::localized(const QString& number) const {
    std::string text = number.toStdString();
    const std::size_t first = text.starts_with('-') ? 1 : 0;
    std::size_t digitsEnd = std::min(text.find_first_not_of("0123456789", first), text.size());
    if (m_language == German)
        std::ranges::replace(text, '.', ',');
    for (; m_language != C && digitsEnd > first + 3; digitsEnd -= 3)
        text.insert(digitsEnd - 3, 1, m_language == German ? '.' : ',');
    return QString::fromStdString(text);
}

void QCoreApplication::setTranslations(Translations translations) {
    installed = std::move(translations);
}

QString QCoreApplication::translate(const char* context, const char* text, const char*, int count) {
    const auto found = installed.find(std::string(context) + '\n' + text);
    QString result = found == installed.end()
        ? QString(text)
        : QString::fromStdString(count == 1 ? found->second.front() : found->second.back());
    if (count >= 0)
        result.replace("%Ln", QLocale().toString(count)).replace("%n", QString::number(count));
    return result;
}

QString QCoreApplication::applicationVersion() {
    return RINGSIDE_VERSION;
}
