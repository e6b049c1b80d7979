// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-draw/drawing.h"

#include "engine/base/error.h"
#include "views/scenario/background_estimates.h"
#include "views/words/window_language.h"

#include <iostream>

namespace ringside {

namespace {

/// Before the application is made: no screen, and no remarks about that there is none.
int& withoutScreen(int& count) {
    qInstallMessageHandler([](QtMsgType type, const QMessageLogContext&, const QString& text) {
        if (type == QtFatalMsg)
            std::cerr << "ringside-cli: " << text.toStdString() << '\n';
    });
    qputenv("QT_QPA_PLATFORM", "offscreen");
    return count;
}

} // namespace

Drawing::Drawing()
    : m_application(withoutScreen(m_count), m_words) {
    QApplication::setApplicationName(QStringLiteral("ringside-cli"));
    QApplication::setApplicationVersion(QStringLiteral(RINGSIDE_VERSION));
    BackgroundEstimates::instance().setBlocking(true);
    loadLanguage(QStringLiteral("en")); // as all words of this program; it has the plurals
}

void useLanguage(const std::string& code) {
    const QString wanted = QString::fromStdString(code);
    if (!wanted.isEmpty() && !languages().contains(wanted))
        throw ScenarioError("--lang",
            "must be one of " + languages().join(QStringLiteral(", ")).toStdString() + ", not "
                + code);
    if (!wanted.isEmpty())
        loadLanguage(wanted);
}

} // namespace ringside
