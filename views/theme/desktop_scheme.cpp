// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/theme/desktop_scheme.h"

#include <QDBusMessage>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#include <QFileInfo>
#include <QStandardPaths>

namespace ringside {

namespace {

const QString appearance = QStringLiteral("org.freedesktop.appearance"),
              colourScheme = QStringLiteral("color-scheme"),
              portal = QStringLiteral("org.freedesktop.portal.Desktop"),
              portalPath = QStringLiteral("/org/freedesktop/portal/desktop"),
              portalSettings = QStringLiteral("org.freedesktop.portal.Settings");
constexpr uint noPreference = 0, prefersDark = 1;

} // namespace

/// Where no address is known Qt would start a bus, and wait for it.
QDBusConnection DesktopScheme::sessionBus() {
    const QString socket = QStandardPaths::writableLocation(QStandardPaths::RuntimeLocation)
        + QStringLiteral("/bus");
    return qEnvironmentVariableIsSet("DBUS_SESSION_BUS_ADDRESS") || QFileInfo::exists(socket)
        ? QDBusConnection::sessionBus()
        : QDBusConnection(QString());
}

DesktopScheme::DesktopScheme(const QDBusConnection& bus, QObject* parent)
    : QObject(parent) {
    if (!bus.isConnected())
        return;
    qRegisterMetaType<QDBusVariant>(); // Qt 6.4 looks for the types of a slot by their names
    // From whoever says it: the portal may be started anew under another address.
    QDBusConnection(bus).connect(QString(), portalPath, portalSettings,
        QStringLiteral("SettingChanged"), this, SLOT(take(QString, QString, QDBusVariant)));
    QDBusMessage question = QDBusMessage::createMethodCall(
        portal, portalPath, portalSettings, QStringLiteral("Read"));
    question << appearance << colourScheme;
    auto* answer = new QDBusPendingCallWatcher(bus.asyncCall(question), this);
    connect(answer, &QDBusPendingCallWatcher::finished, this, [this, answer] {
        const QDBusPendingReply<QDBusVariant> reply = *answer;
        if (reply.isValid())
            tell(reply.value().variant());
        answer->deleteLater();
    });
}

void DesktopScheme::take(const QString& space, const QString& key, const QDBusVariant& value) {
    if (space == appearance && key == colourScheme)
        tell(value.variant());
}

/// The answer to Read is a variant within a variant.
void DesktopScheme::tell(QVariant value) {
    if (value.canConvert<QDBusVariant>())
        value = value.value<QDBusVariant>().variant();
    bool sound = false;
    const uint scheme = value.toUInt(&sound);
    const bool dark = scheme == prefersDark;
    if (!sound || (scheme == noPreference && !m_dark) || m_dark == dark)
        return;
    m_dark = dark;
    emit changed(dark);
}

} // namespace ringside
