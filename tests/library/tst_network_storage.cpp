// SPDX-License-Identifier: GPL-3.0-or-later
// Run files on a network file system. Hard links in a second folder stand for another machine's
// mount: the same bytes, but no access to the writer's log index.
#include "engine/library/library_catalogue.h"
#include "engine/library/library_trash.h"
#include "engine/record/log_ownership.h"
#include "engine/record/recorder.h"
#include "tests/record/sample_rows.h"
#include "tests/support/waiting.h"

#include <QtTest>

#include <csignal>
#include <filesystem>
#include <linux/magic.h>
#include <sys/vfs.h>
#include <sys/wait.h>
#include <unistd.h>

using namespace ringside;
namespace fs = std::filesystem;

/// Replaces the C library's function, so that every folder appears to be on NFS.
extern "C" int statfs(const char*, struct statfs* status) noexcept {
    *status = {};
    status->f_type = NFS_SUPER_MAGIC;
    return 0;
}

namespace {

struct Mount {
    QTemporaryDir folder;
    std::string path = folder.path().toStdString(), run = path + "/a.ringside";

    QString files() const { return QDir(folder.path()).entryList(QDir::Files).join(' '); }
    LibraryEntry scan() const { return scanLibrary(path, {}, false).at(0); }
    void mirror(const Mount& other) const {
        for (const auto& file : fs::directory_iterator(other.path))
            fs::create_hard_link(file, path / file.path().filename());
    }
    void age() const {
        for (const auto& file : fs::directory_iterator(path))
            fs::last_write_time(file, fs::file_time_type::clock::now() - std::chrono::hours(1));
    }
};

constexpr auto liveFiles = "a.ringside a.ringside-wal a.ringside-writer";

void recordSteps(Recorder& recorder, const std::string& path, Step first, Step end) {
    for (Step step = first; step < end; ++step)
        recorder.round(sampleRound(step));
    for (int i = 0; i < hangTimeoutMs / 10 && readLibraryEntry(path).rounds < end; ++i)
        QTest::qSleep(10);
}

void recordAndDie(const std::string& path) {
    const pid_t writer = fork();
    if (writer == 0) {
        Recorder recorder(path, sampleScenario(), sampleHost());
        recordSteps(recorder, path, 0, 10);
        raise(SIGKILL);
    }
    waitpid(writer, nullptr, 0);
}

} // namespace

class NetworkStorage : public QObject {
    Q_OBJECT
private slots:
    void liveRunNeedsNoSharedMapping() {
        const Mount here;
        Recorder recorder(here.run, sampleScenario(), sampleHost());
        RunReader reader(here.run);
        recordSteps(recorder, here.run, 0, 10);
        QCOMPARE(std::ssize(readAll(reader).rounds), 10);
        QCOMPARE(here.files(), liveFiles);
    }

    void finishedRunLeavesOneFile() {
        const Mount here;
        Recorder recorder(here.run, sampleScenario(), sampleHost());
        const fs::path index = localLogIndex(here.run).value_or("");
        QVERIFY(fs::exists(index));
        recorder.finish(sampleEnd());
        QCOMPARE(recorder.failure(), "");
        QCOMPARE(here.files(), "a.ringside");
        QVERIFY(!fs::exists(index.parent_path()));
    }

    void otherMachineFollowsWithoutTouchingTheLog() {
        const Mount here, there;
        Recorder recorder(here.run, sampleScenario(), sampleHost());
        recordSteps(recorder, here.run, 0, 10);
        there.mirror(here);
        QCOMPARE(there.scan().standing, RunStanding::Growing);
        QVERIFY_THROWS_EXCEPTION(FileError, moveRun(there.run, trashFolder(there.path)));
        RunReader reader(there.run);
        QCOMPARE(std::ssize(readAll(reader).rounds), 10);
        recordSteps(recorder, here.run, 10, 25);
        std::size_t more = 0;
        const auto readMore = [&] { return more += readAll(reader).rounds.size(); };
        QTRY_VERIFY(readMore() == 15);
        QCOMPARE(there.files(), liveFiles);
        there.age();
        QVERIFY(!hasForeignWriter(there.run));
        renewLogClaim(here.run);
        QVERIFY(hasForeignWriter(there.run));
    }

    void onlyTheWritersMachineMergesAKilledRun() {
        const Mount here, there, saved;
        recordAndDie(here.run);
        there.mirror(here);
        there.age();
        const std::string before = bytesOf(there.run) + bytesOf(there.run + "-wal");
        QCOMPARE(there.scan().standing, RunStanding::Unfinished);
        copyRun(there.run, saved.run);
        QCOMPARE(saved.files(), "a.ringside");
        QCOMPARE(saved.scan().rounds, 10);
        fs::remove(there.run + "-writer"); // as an older version leaves it
        QCOMPARE(there.scan().rounds, 10);
        QVERIFY(bytesOf(there.run) + bytesOf(there.run + "-wal") == before);

        QCOMPARE(here.scan().standing, RunStanding::Unfinished);
        QCOMPARE(here.files(), "a.ringside");
        QCOMPARE(here.scan().rounds, 10);
    }
};

QTEST_GUILESS_MAIN(NetworkStorage)
#include "tst_network_storage.moc"
