// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/import/import.h"

#include <QFile>
#include <QList>
#include <QTemporaryDir>

#include <algorithm>
#include <stdexcept>

namespace ringside {

/// The result or the error of importing files with the given contents.
class Imported {
public:
    explicit Imported(const QList<QByteArray>& contents, int workers = 0) {
        const QTemporaryDir folder;
        std::vector<std::string> paths;
        for (const QByteArray& content : contents) {
            QFile file(folder.filePath(QString("rank-%1").arg(paths.size())));
            if (!file.open(QFile::WriteOnly) || file.write(content) != content.size())
                throw std::runtime_error("cannot write a test file");
            paths.push_back(file.fileName().toStdString());
        }
        ImportOptions options;
        options.workers = workers;
        try {
            m_result = importMeasurements(paths, options);
        } catch (const ImportError& error) {
            m_result.notes.push_back(error.note());
        }
    }

    const Scenario& scenario() const { return m_result.scenario; }
    AllreduceTable table() const {
        return scenario().cluster.allreduceTable.value_or(AllreduceTable());
    }
    bool reports(ImportIssue issue) const { return !text(issue).isEmpty(); }
    /// Empty if the issue was not reported.
    QString text(ImportIssue issue) const {
        const auto note = std::ranges::find(m_result.notes, issue, &ImportNote::issue);
        return note == m_result.notes.end() ? QString() : QString::fromStdString(note->text());
    }
    /// All warnings, or the error.
    QString problems() const {
        QString all;
        for (const ImportNote& note : m_result.notes)
            if (note.isWarning())
                all += QString::fromStdString(note.text());
        return all;
    }

private:
    ImportResult m_result;
};

} // namespace ringside
