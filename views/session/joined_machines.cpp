// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/session/joined_machines.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

constexpr int returnPatienceMs = 10000; ///< who has not come back by then has gone
constexpr int mostRefusals = 3;
constexpr int longestWord = 63; // of strangers
constexpr int usualPort = 7100;

GuestMachine guestFrom(const QJsonObject& machine) {
    const auto word = [&](const char* field) {
        return machine.value(QLatin1String(field)).toString().left(longestWord);
    };
    return {word("name"), word("processor"), word("maths"),
        machine.value(QStringLiteral("cores")).toInt(),
        machine.value(QStringLiteral("all_cores")).toInt(),
        machine.value(QStringLiteral("round_trip_s")).toDouble(),
        machine.value(QStringLiteral("window_s")).toDouble(),
        machine.value(QStringLiteral("byte_s")).toDouble()};
}

/// Both must be alike in what decides about the last digits.
QString refusalText(const QJsonObject& guest, const QJsonObject& host) {
    const auto word = [](const QJsonObject& machine, const char* field) {
        return machine.value(QLatin1String(field)).toString().left(longestWord);
    };
    const auto differs = [&](const char* field) {
        return guest.value(QLatin1String(field)) != host.value(QLatin1String(field));
    };
    const auto say = [&](const QString& sentence, const char* field) {
        return sentence.arg(word(guest, "name"), word(guest, field), word(host, field));
    };
    if (word(guest, "name").isEmpty())
        return JoinedMachines::tr("A machine was rejected: its join request is malformed.");
    if (differs("version"))
        return say(JoinedMachines::tr("%1 was rejected: that machine has Ringside %2, but this "
                                      "computer has %3. Install the same version on both."),
            "version");
    if (differs("protocol") || differs("revision"))
        return JoinedMachines::tr("%1 was rejected: that machine has another revision of Ringside "
                                  "%2. Install the same package on both.")
            .arg(word(guest, "name"), word(guest, "version"));
    const QStringList builds{QStringLiteral("baseline"), QStringLiteral("x86-64-v3"),
        QStringLiteral("x86-64-v4")}; // who has one has those before it
    if (builds.indexOf(word(guest, "maths")) < builds.indexOf(word(host, "maths")))
        return say(JoinedMachines::tr(
                       "%1 was rejected because its floating-point results would differ. Its CPU "
                       "supports only the %2 kernels, but this run uses the %3 kernels. To let "
                       "that machine join, restart Ringside on this computer with this environment "
                       "variable: GLIBC_TUNABLES=glibc.cpu.hwcaps=-AVX2,-FMA,-AVX512F"),
            "maths");
    const bool hasFingerprint = !word(guest, "arithmetic").isEmpty();
    if (hasFingerprint && differs("arithmetic"))
        return say(JoinedMachines::tr("%1 was rejected because its mathematical functions (glibc "
                                      "%2) round differently from this computer's (glibc %3)."),
            "library");
    if (differs("library") && (!hasFingerprint || word(host, "maths") == builds.first()))
        return say(
            JoinedMachines::tr(
                "%1 was rejected because its floating-point results may differ. That machine has "
                "glibc %2, but this computer has %3. Use the same version on both."),
            "library");
    return JoinedMachines::tr("%1 was rejected: the run has already started.")
        .arg(word(guest, "name"));
}

} // namespace

JoinedMachines::JoinedMachines(const QString& coordinator, QObject* parent)
    : QObject(parent)
    , m_call(coordinator) {
    connect(&m_call, &CoordinatorCall::wrote, this,
        [this](const QString& line) { hear(QJsonDocument::fromJson(line.toUtf8()).object()); });
    connect(&m_call, &CoordinatorCall::ended, this, [this](int code, const QString& text) {
        if (m_open && !m_lent && code != 0) {
            m_open = false;
            m_list.clear();
            m_fault = text;
            emit changed();
        } else if (m_open && !m_lent) { // it was still ending when it was wanted again
            gather();
        }
    });
}

void JoinedMachines::open() {
    if (std::exchange(m_open, true))
        return;
    m_fault.clear();
    m_refusals.clear();
    gather();
    emit changed();
}

void JoinedMachines::dismiss() {
    if (!std::exchange(m_open, false))
        return;
    m_call.write("dismiss\n");
    m_hasLinks = m_measuresAgain = false;
    m_list.clear();
    m_refusals.clear();
    emit changed();
}

/// They look for it where they have joined first, with the same code.
void JoinedMachines::gather() {
    if (m_call.running())
        return;
    QStringList arguments{QStringLiteral("gather")};
    if (m_port > 0) {
        m_call.setVariable(codeVariable(), m_code);
        arguments << QStringLiteral("--port") << QString::number(m_port);
    }
    m_call.start(arguments);
}

QStringList JoinedMachines::lend() {
    if (!m_open || m_list.empty())
        return {};
    m_lent = true;
    m_sinceMove.start();
    m_call.write("lend\n");
    for (GuestMachine& machine : m_list)
        machine.isHere = false;
    emit changed();
    QStringList arguments{QStringLiteral("--machines"), QString::number(m_list.size()),
        QStringLiteral("--port"), QString::number(m_port), QStringLiteral("--keep-machines")};
    if (m_measuresAgain)
        arguments << QStringLiteral("--measure-links");
    return arguments;
}

void JoinedMachines::setMeasuresAgain(bool again) {
    if (std::exchange(m_measuresAgain, again) != again)
        emit changed();
}

void JoinedMachines::takeBack() {
    m_measuring = {};

    if (!std::exchange(m_lent, false) || !m_open)
        return;
    m_sinceMove.start();
    for (GuestMachine& machine : m_list)
        machine.isHere = false;
    gather();
    emit changed();
}

void JoinedMachines::hear(const QJsonObject& line) {
    const QJsonObject join = line.value(QStringLiteral("join")).toObject();
    if (!join.isEmpty()) {
        m_addresses = join.value(QStringLiteral("addresses")).toVariant().toStringList();
        m_port = join.value(QStringLiteral("port")).toInt();
        m_code = join.value(QStringLiteral("code")).toString();
        emit changed();
    }
    if (line.contains(QStringLiteral("machines")))
        takeList(line.value(QStringLiteral("machines")).toArray());
    if (const QJsonObject links = line.value(QStringLiteral("measuring")).toObject();
        !links.isEmpty()) {
        m_measuring = {links.value(QStringLiteral("done")).toInt(),
            links.value(QStringLiteral("total")).toInt()};
        m_hasLinks = m_measuring.done == m_measuring.total;
        m_measuresAgain = m_measuresAgain && !m_hasLinks;
        emit changed();
    }
    if (line.contains(QStringLiteral("refused")))
        takeRefusal(line);
}

/// Those that are on their way from one process to the next stay in the list for a while.
void JoinedMachines::takeList(const QJsonArray& machines) {
    if (!m_open)
        return;
    std::vector<GuestMachine> list;
    for (const QJsonValue& machine : machines)
        list.push_back(guestFrom(machine.toObject()));
    if (m_sinceMove.isValid() && !m_sinceMove.hasExpired(returnPatienceMs))
        for (const GuestMachine& machine : m_list)
            if (std::ranges::find(list, machine.name, &GuestMachine::name) == list.end()) {
                list.push_back(machine);
                list.back().isHere = false;
            }
    std::ranges::sort(list, {}, &GuestMachine::name);
    if (std::exchange(m_list, list) != list)
        emit changed();
}

void JoinedMachines::takeRefusal(const QJsonObject& line) {
    const QString sentence = refusalText(line.value(QStringLiteral("refused")).toObject(),
        line.value(QStringLiteral("coordinator")).toObject());
    m_refusals.removeAll(sentence);
    m_refusals.prepend(sentence);
    m_refusals = m_refusals.mid(0, mostRefusals);
    emit changed();
}

QString JoinedMachines::command(const QString& address) const {
    const QString withPort
        = address.contains(u':') ? QStringLiteral("'[%1]:%2'") : QStringLiteral("%1:%2");
    return QStringLiteral("ringside-cli join ")
        + (m_port == usualPort ? address : withPort.arg(address, QString::number(m_port)));
}

} // namespace ringside
