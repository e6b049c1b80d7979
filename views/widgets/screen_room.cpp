// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/widgets/screen_room.h"

#include <QGuiApplication>
#include <QScreen>
#include <QWidget>

namespace ringside {

namespace {

/// Pixels of a title bar and of frames; a window that is not shown yet has none to be asked for.
constexpr QSize frameSize(8, 36);

} // namespace

QSize fittedSize(const QWidget& window, const QSize& wanted) {
    return wanted.boundedTo(window.screen()->availableSize() - frameSize);
}

void fitToScreen(QWidget& window) {
    if (!window.isMaximized() && !window.isFullScreen())
        window.resize(fittedSize(window, window.size()));
}

void fitPartsToWindow(QWidget& page) {
    constexpr int wideWindowInEm = 86;
    for (QWidget* part : page.findChildren<QWidget*>())
        if (part->property(wideOnlyProperty).toBool())
            part->setVisible(
                page.window()->width() >= wideWindowInEm * page.fontInfo().pixelSize());
}

QScreen* screenBeside(const QWidget& window) {
    for (QScreen* other : QGuiApplication::screens())
        if (other != window.screen())
            return other;
    return nullptr;
}

} // namespace ringside
