// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/theme/screen_saver.h"

#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QGuiApplication>
#include <QLibrary>

#include <cstdint>
#include <utility>

namespace ringside {

namespace {

QDBusMessage screenSaverCall(const char* method) {
    const QString service = QStringLiteral("org.freedesktop.ScreenSaver");
    return QDBusMessage::createMethodCall(
        service, QStringLiteral("/org/freedesktop/ScreenSaver"), service, QLatin1String(method));
}

/// Qt has loaded libxcb if it runs on X11, so building needs none of its files.
void resetX11ScreenSaver() {
    if (QGuiApplication::platformName() != u"xcb")
        return;
    const auto* x11 = qGuiApp->nativeInterface<QNativeInterface::QX11Application>();
    static const auto force = reinterpret_cast<unsigned (*)(xcb_connection_t*, std::uint8_t)>(
        QLibrary::resolve(QStringLiteral("xcb"), 1, "xcb_force_screen_saver"));
    static const auto flush = reinterpret_cast<int (*)(xcb_connection_t*)>(
        QLibrary::resolve(QStringLiteral("xcb"), 1, "xcb_flush"));
    if (constexpr std::uint8_t reset = 0; force && flush) {
        force(x11->connection(), reset);
        flush(x11->connection()); // GLib's event loop sends nothing when only a timer fires
    }
}

} // namespace

ScreenSaverInhibitor::ScreenSaverInhibitor(QDBusConnection bus)
    : m_bus(std::move(bus)) {
    m_reset.setInterval(2000);
    connect(&m_reset, &QTimer::timeout, this, resetX11ScreenSaver);
}

void ScreenSaverInhibitor::setActive(bool active) {
    if (active == m_reset.isActive())
        return;
    if (!active) {
        m_reset.stop();
        return release();
    }
    m_reset.start();
    if (!m_bus.isConnected())
        return;
    auto* answer
        = new QDBusPendingCallWatcher(m_bus.asyncCall(screenSaverCall("Inhibit")
                                          << QStringLiteral("Ringside") << tr("Presenting")),
            this);
    connect(answer, &QDBusPendingCallWatcher::finished, this, [this, answer] {
        answer->deleteLater();
        const QDBusPendingReply<uint> reply = *answer;
        if (!reply.isValid())
            return;
        release(); // of an earlier request that was answered late
        m_cookie = reply.value();
        if (!m_reset.isActive())
            release();
    });
}

void ScreenSaverInhibitor::release() {
    if (const std::optional<uint> cookie = std::exchange(m_cookie, std::nullopt))
        m_bus.asyncCall(screenSaverCall("UnInhibit") << *cookie);
}

} // namespace ringside
