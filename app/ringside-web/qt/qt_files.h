// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/ringside-web/memory_record.h"
#include "app/ringside-web/qt/qt_string.h"

#include <utility>

class QFileInfo {
public:
    explicit QFileInfo(QString path)
        : m_path(std::move(path)) { }
    QString fileName() const { return m_path.section(u'/', -1); }

private:
    QString m_path;
};

class QDir {
public:
    static QDir temp() { return {}; }
    QString filePath(const QString& name) const { return name; }
};

/// A name prefix for records in memory, which are deleted with it.
class QTemporaryDir {
public:
    explicit QTemporaryDir(const QString&) { }
    QTemporaryDir(const QTemporaryDir&) = delete;
    ~QTemporaryDir() { ringside::deleteRecords(m_prefix.toStdString()); }
    QString filePath(const QString& name) const { return m_prefix + name; }

private:
    static inline int s_count = 0;
    QString m_prefix = QString::number(++s_count) + u'/';
};
