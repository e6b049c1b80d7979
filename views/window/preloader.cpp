// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/preloader.h"

#include <QApplication>

namespace ringside {

Preloader::Preloader() {
    constexpr int pauseMs = 30; // for input and painting between the steps
    m_timer.setSingleShot(true);
    m_timer.setInterval(pauseMs);
    QObject::connect(&m_timer, &QTimer::timeout, &m_timer, [this] { runStep(); });
}

void Preloader::runStep() {
    const bool dragging = QApplication::mouseButtons() != Qt::NoButton;
    if (!m_steps.empty() && !dragging && !m_steps.front()())
        m_steps.pop_front();
    if (!m_steps.empty())
        m_timer.start();
}

} // namespace ringside
