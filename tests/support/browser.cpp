// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/browser.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QStandardPaths>
#include <QTest>
#include <QUrl>

#include <array>
#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

namespace ringside {

namespace {

constexpr int patienceMs = 60000;

/// Both ends out of the way of 3 and 4, which are the browser's, and closed in other children.
std::array<int, 2> makePipe() {
    std::array<int, 2> ends{-1, -1};
    if (::pipe(ends.data()) != 0)
        return ends;
    for (int& end : ends) {
        const int moved = ::fcntl(end, F_DUPFD_CLOEXEC, 100);
        ::close(end);
        end = moved;
    }
    return ends;
}

} // namespace

QString Browser::program() {
    return QStandardPaths::findExecutable(QStringLiteral("chromium"));
}

Browser::Browser(const QSize& size) {
    const auto orders = makePipe(), answers = makePipe();
    m_orders = orders[1];
    m_answers = answers[0];
    m_process.setChildProcessModifier([from = orders[0], to = answers[1]] {
        ::dup2(from, 3);
        ::dup2(to, 4);
    });
    m_process.setStandardErrorFile(QProcess::nullDevice());
    m_process.setStandardOutputFile(QProcess::nullDevice());
    QStringList arguments;
    for (const char* word : {"headless=new", "disable-gpu", "disable-quic", "no-first-run",
             "disable-background-networking", "disable-component-update", "disable-sync",
             "hide-scrollbars", "remote-debugging-pipe"})
        arguments << QStringLiteral("--") + QLatin1String(word);
    if (::geteuid() == 0) // it would not start else
        arguments << QStringLiteral("--no-sandbox");
    m_process.start(program(),
        arguments << QStringLiteral("--user-data-dir=") + m_home.path()
                  << QStringLiteral("about:blank"));
    ::close(orders[0]);
    ::close(answers[1]);
    const QJsonObject targets = call(QStringLiteral("Target.getTargets"));
    for (const auto& target : targets[QStringLiteral("targetInfos")].toArray())
        if (target[QStringLiteral("type")] == QStringLiteral("page"))
            m_session = call(QStringLiteral("Target.attachToTarget"),
                {{"targetId", target[QStringLiteral("targetId")]},
                    {"flatten", true}})[QStringLiteral("sessionId")]
                            .toString();
    for (const char* domain : {"Page", "Runtime", "Log", "Network"})
        call(QLatin1String(domain) + QStringLiteral(".enable"));
    resize(size);
    letMove(false);
}

Browser::~Browser() {
    call(QStringLiteral("Browser.close"));
    if (!m_process.waitForFinished(10000))
        m_process.kill();
    m_process.waitForFinished();
    ::close(m_orders);
    ::close(m_answers);
}

/// Messages end with a zero byte.
bool Browser::read(QJsonObject& message) {
    while (!m_pending.contains('\0')) {
        pollfd answers{m_answers, POLLIN, 0};
        std::array<char, 65536> buffer;
        const bool came = ::poll(&answers, 1, patienceMs) > 0;
        const ssize_t size = came ? ::read(m_answers, buffer.data(), buffer.size()) : 0;
        if (size <= 0)
            return false;
        m_pending.append(buffer.data(), size);
    }
    const qsizetype end = m_pending.indexOf('\0');
    message = QJsonDocument::fromJson(m_pending.left(end)).object();
    m_pending.remove(0, end + 1);
    return true;
}

QJsonObject Browser::call(const QString& method, const QJsonObject& parameters) {
    QJsonObject order{{"id", ++m_number}, {"method", method}, {"params", parameters}};
    if (!m_session.isEmpty())
        order.insert(QStringLiteral("sessionId"), m_session);
    QByteArray text = QJsonDocument(order).toJson(QJsonDocument::Compact);
    text.append('\0');
    while (!text.isEmpty()) {
        const ssize_t written = ::write(m_orders, text.constData(), std::size_t(text.size()));
        if (written <= 0)
            return {};
        text.remove(0, written);
    }
    for (QJsonObject message; read(message);) {
        if (message[QStringLiteral("id")].toInt() == m_number)
            return message[QStringLiteral("result")].toObject();
        m_events << message;
    }
    return {};
}

bool Browser::open(const QString& path, const QString& place) {
    // The same file at another place would only be scrolled.
    call(QStringLiteral("Page.navigate"), {{"url", "about:blank"}});
    m_events.clear();
    call(QStringLiteral("Page.navigate"), {{"url", QUrl::fromLocalFile(path).toString() + place}});
    return QTest::qWaitFor(
        [&] {
            // An exported page starts its player once it has unpacked its data.
            return value(
                QStringLiteral(
                    "location.protocol + document.readyState === 'file:complete' && "
                    "('ringside' in window || !document.getElementById('ringside-rounds'))"))
                .toBool();
        },
        patienceMs);
}

QJsonValue Browser::value(const QString& expression) {
    const QJsonObject answer = call(QStringLiteral("Runtime.evaluate"),
        {{"expression", expression}, {"returnByValue", true}, {"awaitPromise", true}});
    if (answer.contains(QStringLiteral("exceptionDetails")))
        m_events << QJsonObject{{"method", "Runtime.exceptionThrown"}, {"params", answer}};
    return answer[QStringLiteral("result")][QStringLiteral("value")];
}

void Browser::press(const QString& key, int code, int modifiers) {
    QJsonObject event{{"key", key}, {"windowsVirtualKeyCode", code}, {"modifiers", modifiers}};
    if (key == QStringLiteral("Enter") || key.size() == 1) // it writes something, too
        event.insert(QStringLiteral("text"), key.size() == 1 ? key : QStringLiteral("\r"));
    for (const char* type : {"keyDown", "keyUp"}) {
        event.insert(QStringLiteral("type"), QLatin1String(type));
        call(QStringLiteral("Input.dispatchKeyEvent"), event);
    }
}

void Browser::resize(const QSize& size) {
    call(QStringLiteral("Emulation.setDeviceMetricsOverride"),
        {{"width", size.width()}, {"height", size.height()}, {"deviceScaleFactor", 1},
            {"mobile", size.width() < 500}});
}

void Browser::letMove(bool may) {
    const QJsonObject scheme{{"name", "prefers-color-scheme"}, {"value", "light"}};
    const QJsonObject motion{
        {"name", "prefers-reduced-motion"}, {"value", may ? "no-preference" : "reduce"}};
    call(QStringLiteral("Emulation.setEmulatedMedia"), {{"features", QJsonArray{scheme, motion}}});
}

QByteArray Browser::picture() {
    const QJsonObject answer = call(QStringLiteral("Page.captureScreenshot"), {{"format", "png"}});
    return QByteArray::fromBase64(answer[QStringLiteral("data")].toString().toLatin1());
}

QStringList Browser::complaints() const {
    static const QStringList kinds{QStringLiteral("Runtime.exceptionThrown"),
        QStringLiteral("Runtime.consoleAPICalled"), QStringLiteral("Log.entryAdded")};
    QStringList complaints;
    for (const QJsonObject& event : m_events)
        if (kinds.contains(event[QStringLiteral("method")].toString()))
            complaints
                << QString::fromUtf8(QJsonDocument(event).toJson(QJsonDocument::Compact)).left(400);
    return complaints;
}

QStringList Browser::requests() const {
    QStringList urls;
    for (const QJsonObject& event : m_events)
        if (event[QStringLiteral("method")] == QStringLiteral("Network.requestWillBeSent"))
            urls
                << event[QStringLiteral("params")][QStringLiteral("request")][QStringLiteral("url")]
                       .toString()
                       .left(200);
    urls.removeAll(QStringLiteral("about:blank"));
    return urls;
}

} // namespace ringside
