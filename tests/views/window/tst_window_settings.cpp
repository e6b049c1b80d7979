// SPDX-License-Identifier: GPL-3.0-or-later
// What the window remembers survives a full disk, and nothing strange in its place holds it up.
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/paths.h"
#include "views/window/window_settings.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <sys/mount.h>
#include <sys/stat.h>

using namespace ringside;

class WindowSettingsTest : public QObject {
    Q_OBJECT
    std::unique_ptr<QTemporaryDir> m_folder;
    QString path() const { return m_folder->filePath(QStringLiteral("settings.json")); }

private slots:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }

    void storedSettingsOpenWhole() {
        QVERIFY(QFile::copy(sourcePath("tests/compat/releases/f786032a/settings.json"), path()));
        const WindowSettings settings(path());
        QVERIFY(settings.theme() == ThemeChoice::Dark);
        QVERIFY(!settings.geometry().isEmpty() && !settings.request().isEmpty());
        const Scenario setup = scenarioFromJson(settings.setup().toStdString());
        QVERIFY(setup.architecture.kind == ArchitectureKind::Ps);
        QCOMPARE(setup.cluster.workers, 8);
    }
    void everyKindOfValueComesBack() {
        QByteArray bytes;
        for (int i = 0; i < 256; ++i)
            bytes += char(i);
        {
            WindowSettings settings(path());
            settings.geometry = bytes;
            settings.openCharts = {"a", "b, c"};
            settings.fastestPlayback = 0.25;
            settings.reducedMotion = true;
            QCOMPARE(settings.pace(), 1.0);
            settings.setPace(std::numeric_limits<double>::infinity());
        }
        const WindowSettings settings(path());
        QCOMPARE(settings.geometry(), bytes);
        QCOMPARE(settings.openCharts(), (QStringList{"a", "b, c"}));
        QCOMPARE(settings.fastestPlayback().value_or(0), 0.25);
        QVERIFY(settings.reducedMotion());
        QVERIFY(std::isinf(settings.pace()));
    }
    void fullDiskLeavesTheOldFile() {
        const QByteArray folder = m_folder->path().toLocal8Bit();
        if (mount("tmpfs", folder.constData(), "tmpfs", 0, "size=64k") != 0)
            QSKIP("Only the superuser can make a small disk.");
        {
            WindowSettings settings(path());
            settings.language = "de";
        }
        {
            QFile filler(m_folder->filePath("filler"));
            QVERIFY(filler.open(QIODevice::WriteOnly | QIODevice::Unbuffered));
            while (filler.write(QByteArray(4096, 'x')) > 0) { }
            QVERIFY(filler.resize(filler.size() - 4096)); // Qt's lock has room, the text has none
            WindowSettings settings(path());
            settings.language = "en";
            settings.setup = QByteArray(20000, 'x');
            settings.save();
        }
        QFile file(path()); // another WindowSettings would have it from Qt's memory
        const QByteArray left = file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        file.close();
        QVERIFY(umount2(folder.constData(), MNT_DETACH) == 0);
        QVERIFY2(left.contains("\"de\"") && !left.contains("xxx"), left.constData());
    }
    void pipesAndHugeFilesArePutAside() {
        QVERIFY(mkfifo(path().toLocal8Bit().constData(), 0600) == 0);
        {
            WindowSettings settings(path());
            settings.language = "de";
        }
        QCOMPARE(WindowSettings(path()).language(), QString("de"));
        QVERIFY(QFile::resize(path(), qint64(1) << 30)); // takes no room
        QVERIFY(WindowSettings(path()).language().isEmpty());
        QCOMPARE(QFileInfo(path() + ".damaged").size(), qint64(1) << 30);
    }
    void damagedFileIsPutAside() {
        QFile file(path());
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write("no settings") > 0);
        file.close();
        QVERIFY(WindowSettings(path()).language().isEmpty());
        QVERIFY(QFile::exists(path() + ".damaged"));
    }
};

QTEST_GUILESS_MAIN(WindowSettingsTest)
#include "tst_window_settings.moc"
