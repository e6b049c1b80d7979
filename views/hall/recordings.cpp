// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/hall/recordings.h"

#include "engine/record/new_run_file.h"
#include "engine/scenario/schema/scenario_json.h"

#include <QCryptographicHash>
#include <QDir>
#include <QFile>
#include <QLocale>

namespace ringside {

Recordings::Recordings(const QString& coordinator, const QString& folder, QObject* parent)
    : QObject(parent)
    , m_folder(folder)
    , m_queue(coordinator, folder) {
    connect(&m_queue, &RunQueue::rowEnded, this, &Recordings::ended);
}

/// It holds the settings: with others there is no recording. Behind it the file's name has the
/// seconds on the wall.
QString Recordings::nameOf(const std::string& run, const Scenario& scenario) const {
    const QByteArray settings = QByteArray::fromStdString(scenarioToText(scenario, -1));
    const QByteArray mark
        = QCryptographicHash::hash(settings, QCryptographicHash::Sha256).toHex().left(12);
    return QString::fromStdString(run) + QLatin1Char('-') + QString::fromLatin1(mark);
}

Recording Recordings::find(const std::string& run, const Scenario& scenario) const {
    const QDir folder(m_folder);
    const QStringList files
        = folder.entryList({nameOf(run, scenario) + QStringLiteral("-*s.ringside")});
    if (files.isEmpty())
        return {};
    const QString seconds
        = files.front().section(QLatin1Char('-'), -1).section(QLatin1Char('s'), 0, 0);
    return {folder.filePath(files.front()), seconds.toInt()};
}

/// An older one goes only when this has its place.
bool Recordings::keep(const QString& name, int wallSeconds) {
    const QDir folder(m_folder);
    const QString file = QStringLiteral("%1-%2s.ringside").arg(name).arg(wallSeconds);
    try {
        renameRunFile(folder.filePath(QStringLiteral("rehearsal.ringside")).toStdString(),
            folder.filePath(file).toStdString());
    } catch (const FileError&) {
        return false;
    }
    for (const QString& old : folder.entryList({name + QStringLiteral("-*")}))
        if (old != file)
            QFile::remove(folder.filePath(old));
    return true;
}

void Recordings::rehearse(const std::shared_ptr<PreparedLesson>& lesson) {
    if (isRehearsing() || !lesson)
        return;
    m_lesson = lesson;
    m_report.clear();
    m_toRun = lesson->runs(Act::Question);
    for (const std::string& run : lesson->runs(Act::Flip))
        m_toRun.push_back(run);
    next();
}

/// What is under way has no name that find() knows: only a whole run gets it.
void Recordings::next() {
    emit changed();
    if (m_toRun.empty())
        return;
    const QString file = m_folder + QStringLiteral("/rehearsal.ringside");
    QFile::remove(file);
    m_queue.add({{.scenario = m_lesson->rehearsal().scenario(m_toRun.front()), .file = file}});
}

void Recordings::ended(const RunSetRow& row) {
    const std::string run = m_toRun.front();
    m_toRun.erase(m_toRun.begin());
    const double seconds = row.wallSeconds;
    const bool kept = row.state == RunState::Done && keep(nameOf(run, row.scenario), int(seconds));
    QString line = kept
        ? tr("%1: %2 s on this machine").arg(run.c_str(), QLocale().toString(seconds, 'f', 1))
        : tr("%1 failed: %2").arg(run.c_str(), row.error);
    if (kept && seconds > longestWait)
        line += tr("; too long to run live, so the recording will be shown");
    m_report += line;
    next();
}

} // namespace ringside
