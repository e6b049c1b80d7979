// SPDX-License-Identifier: GPL-3.0-or-later
// Run files while they grow, and after their writer went away without ending them.
#include "engine/record/record.h"
#include "engine/record/recorder.h"
#include "tests/record/open_record.h"
#include "tests/record/same_rows.h"
#include "tests/record/sample_rows.h"
#include "tests/support/tier.h"

#include <QTemporaryDir>
#include <QtTest>
#include <csignal>
#include <sqlite3.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <atomic>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <thread>

using namespace ringside;

namespace {

/// Tells the child's progress to the parent: how many messages are surely committed.
struct Pipe {
    Pipe() {
        if (pipe(ends) != 0)
            qFatal("no pipe");
    }
    int ends[2];
};

} // namespace

class GrowingRecord : public QObject {
    Q_OBJECT
private slots:
    void init() { m_folder = std::make_unique<QTemporaryDir>(); }
    void replacesTheRunRow();
    void tailsAGrowingFile();
    void readerDoesNotHoldUpTheEnd();
    void endsBesideAnIdleReader();
    void movesItsLogIntoTheFile();
    void keepsItsLogWhenRenamed();
    void refusesANameThatIsTooLong();
    void tellsThatSomebodyLocksIt();
    void tellsThatItIsTwoFiles();
    void savesARunWhoseFileIsGone();
    void savesARunBesideTheFileThatReplacedIt();
    void tellsThatARunWithoutItsFolderIsLost();
    void leavesAFileAloneThatOverwroteIt();
    void unfinishedWithoutFinish();
    void survivesAKilledWriter();
    void readsAKilledRunInAReadOnlyFolder();

private:
    std::string path() const { return m_folder->filePath("run.ringside").toStdString(); }
    std::unique_ptr<QTemporaryDir> m_folder;
};

void GrowingRecord::savesARunWhoseFileIsGone() {
    const std::string moved = m_folder->filePath("moved.ringside").toStdString();
    for (const bool isMoved : {false, true}) {
        std::filesystem::remove(path());
        const auto recorder = openRecord(path());
        QVERIFY(recorder);
        if (isMoved)
            std::filesystem::rename(path(), moved);
        else
            std::filesystem::remove(path());
        recorder->message(sampleMessage(200));
        recorder->finish({});
        QCOMPARE(recorder->failure(), "");
        QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files).size(), isMoved ? 2 : 1);
        const RunBatch saved = RunReader(path()).read();
        QCOMPARE(saved.messages.size(), 201U);
        QVERIFY(saved.end);
    }
    QCOMPARE(RunReader(moved).read().messages.size(), 201U);
}

void GrowingRecord::savesARunBesideTheFileThatReplacedIt() {
    const auto recorder = openRecord(path());
    QVERIFY(recorder);
    std::filesystem::remove(path());
    std::ofstream(path()) << "other";
    recorder->finish({});
    const std::string copy = m_folder->filePath("run-recovered.ringside").toStdString();
    QCOMPARE(recorder->failure(),
        path() + " was replaced by another file during the run. The run is saved as " + copy + '.');
    QCOMPARE(recorder->savedPath(), copy);
    QCOMPARE(RunReader(copy).read().messages.size(), 200U);
    QCOMPARE(std::filesystem::file_size(path()), 5U);
    QVERIFY(!std::filesystem::exists(path() + "-wal"));
}

void GrowingRecord::tellsThatARunWithoutItsFolderIsLost() {
    const auto recorder = openRecord(path());
    QVERIFY(recorder);
    std::filesystem::remove_all(m_folder->path().toStdString());
    recorder->finish({});
    QVERIFY(recorder->failure().ends_with("the recording is lost."));
    QVERIFY(recorder->failure().find("run.ringside") == std::string::npos);
}

void GrowingRecord::leavesAFileAloneThatOverwroteIt() {
    const auto recorder = openRecord(path());
    QVERIFY(recorder);
    std::ofstream(path()) << "other";
    recorder->finish({});
    QVERIFY(recorder->failure().ends_with("The recording is lost."));
    QCOMPARE(recorder->savedPath(), "");
    QCOMPARE(std::filesystem::file_size(path()), 5U);
    QVERIFY(!std::filesystem::exists(path() + "-wal"));
}

void GrowingRecord::replacesTheRunRow() {
    Recorder recorder(path(), sampleScenario(), sampleHost());
    RunReader reader(path());
    recorder.run(sampleRun());
    std::optional<RunRow> row;
    const auto read = [&] {
        const RunBatch batch = reader.read();
        row = batch.run ? batch.run : row;
        return row ? row->calibratedComputeS : 0;
    };
    QTRY_COMPARE(read(), 0.02);
    RunRow second = sampleRun();
    second.calibratedComputeS = 4;
    recorder.run(second);
    QTRY_COMPARE(read(), 4.0);
    RunReader late(path());
    QCOMPARE(late.read().run->calibratedComputeS, 4.0);
}

void GrowingRecord::tailsAGrowingFile() {
    constexpr std::int64_t count = 40000;
    Recorder recorder(path(), sampleScenario(), sampleHost());
    std::atomic<bool> wrong{false};
    std::atomic<int> growing{0};
    std::atomic<std::int64_t> seen{0};
    std::thread tail([&] {
        RunReader reader(path());
        while (!reader.finished()) {
            const RunBatch batch = reader.read(5000);
            for (const MessageEvent& message : batch.messages)
                wrong = wrong || !same(message, sampleMessage(seen++));
            growing += batch.messages.empty() || batch.end ? 0 : 1;
            std::this_thread::sleep_for(std::chrono::milliseconds(batch.more ? 0 : 5));
        }
    });
    for (std::int64_t i = 0; i < count; ++i) {
        recorder.message(sampleMessage(i));
        recorder.state(sampleState(i));
        if (i % 1000 == 0)
            std::this_thread::sleep_for(std::chrono::milliseconds(30));
    }
    while (seen < count) // who is far behind would hold up the end
        std::this_thread::sleep_for(std::chrono::milliseconds(5));
    recorder.finish(sampleEnd());
    tail.join();
    QVERIFY(!wrong);
    QCOMPARE(seen.load(), count);
    QVERIFY(growing > 5);
    QVERIFY(!QFile::exists(QString::fromStdString(path() + "-wal")));
}

void GrowingRecord::readerDoesNotHoldUpTheEnd() {
    Recorder recorder(path(), sampleScenario(), sampleHost());
    RunReader reader(path());
    recorder.message(sampleMessage(0));
    std::thread tail([&] {
        while (!reader.finished()) {
            reader.read();
            std::this_thread::sleep_for(std::chrono::milliseconds(33));
        }
    });
    recorder.finish(sampleEnd());
    tail.join();
    QVERIFY(!QFile::exists(QString::fromStdString(path() + "-wal"))); // although `reader` lives
}

void GrowingRecord::endsBesideAnIdleReader() {
    Recorder recorder(path(), sampleScenario(), sampleHost());
    RunReader idle(path());
    idle.read();
    recorder.message(sampleMessage(0));
    recorder.finish(sampleEnd()); // gives up waiting for the reader
    QCOMPARE(recorder.failure(), std::string());
    const RunBatch batch = idle.read();
    QCOMPARE(batch.messages.size(), std::size_t{1});
    QVERIFY(batch.end.has_value());
    RunReader later(path());
    QVERIFY(later.read().end.has_value());
}

/// While the run goes on, so that a power failure takes little along. Nothing is moved before the
/// log has 16 MB; how much stands in each of the two afterwards is a matter of the moment.
void GrowingRecord::movesItsLogIntoTheFile() {
    constexpr std::int64_t count = 700'000; // of some 55 bytes
    Recorder recorder(path(), sampleScenario(), sampleHost());
    RunReader reader(path());
    std::int64_t written = 0, seen = 0;
    while (written < count) {
        for (const std::int64_t end = written + count / 10; written < end; ++written)
            recorder.message(sampleMessage(written));
        while (seen < written)
            seen += static_cast<std::int64_t>(reader.read().messages.size());
    }
    QVERIFY(std::filesystem::file_size(path()) > 4'000'000);
}

void GrowingRecord::keepsItsLogWhenRenamed() {
    const std::string renamed = path() + "-renamed";
    Recorder recorder(path(), sampleScenario(), sampleHost());
    recorder.message(sampleMessage(0));
    std::filesystem::rename(path(), renamed);
    QVERIFY_EXCEPTION_THROWN(Recorder(path(), sampleScenario(), sampleHost()), FileError);
    recorder.message(sampleMessage(1));
    recorder.finish(sampleEnd());
    QCOMPARE(RunReader(renamed).read().messages.size(), std::size_t{2});
}

void GrowingRecord::refusesANameThatIsTooLong() {
    const std::string longName = path() + std::string(300, 'x');
    QVERIFY_EXCEPTION_THROWN(Recorder(longName, sampleScenario(), sampleHost()), FileError);
}

/// For longer than a run's last rows wait by themselves.
void GrowingRecord::tellsThatSomebodyLocksIt() {
    if (!isFullTier()) // the recorder retries for over 20 s
        QSKIP(fullTierOnly);
    Recorder recorder(path(), sampleScenario(), sampleHost());
    Database other(path(), SQLITE_OPEN_READWRITE);
    other.execute("BEGIN IMMEDIATE");
    recorder.message(sampleMessage(0));
    recorder.finish(sampleEnd());
    const std::string failure = recorder.failure();
    QVERIFY2(
        failure.find("another program keeps the file locked") != failure.npos, failure.c_str());
}

/// Who copies the file alone would have half of the run.
void GrowingRecord::tellsThatItIsTwoFiles() {
    Recorder recorder(path(), sampleScenario(), sampleHost());
    recorder.message(sampleMessage(0));
    Database other(path(), SQLITE_OPEN_READONLY);
    other.execute("BEGIN; SELECT * FROM meta");
    recorder.message(sampleMessage(1));
    recorder.finish(sampleEnd());
    const std::string failure = recorder.failure();
    QVERIFY2(failure.find("-wal beside") != failure.npos, failure.c_str());
}

void GrowingRecord::unfinishedWithoutFinish() {
    {
        Recorder recorder(path(), sampleScenario(), sampleHost());
        for (int i = 0; i < 100; ++i)
            recorder.message(sampleMessage(i));
    }
    const std::string before = bytesOf(path());
    {
        RunReader reader(path());
        QCOMPARE(reader.read().messages.size(), std::size_t{100});
        QVERIFY(!reader.finished());
        QVERIFY(!reader.read().end);
    }
    QVERIFY(bytesOf(path()) == before);
    QCOMPARE(QDir(m_folder->path()).entryList(QDir::Files), QStringList{"run.ringside"});
}

void GrowingRecord::survivesAKilledWriter() {
    const Pipe pipe;
    const pid_t child = fork();
    if (child == 0) {
        Recorder recorder(path(), sampleScenario(), sampleHost());
        RunReader reader(path());
        std::int64_t committed = 0;
        for (std::int64_t i = 0;; ++i) {
            recorder.message(sampleMessage(i));
            if (i % 500 != 499)
                continue;
            std::this_thread::sleep_for(std::chrono::milliseconds(10));
            committed += static_cast<std::int64_t>(reader.read().messages.size());
            if (write(pipe.ends[1], &committed, sizeof committed) < 0)
                _exit(1);
        }
    }
    std::int64_t committed = 0;
    while (committed < 20000) // longer than the first checkpoints
        QVERIFY(::read(pipe.ends[0], &committed, sizeof committed) == sizeof committed);
    kill(child, SIGKILL);
    waitpid(child, nullptr, 0);
    const std::string before = bytesOf(path());
    RunReader reader(path());
    const RunBatch all = readAll(reader);
    QVERIFY(static_cast<std::int64_t>(all.messages.size()) >= committed);
    for (std::size_t i = 0; i < all.messages.size(); ++i)
        QVERIFY(same(all.messages[i], sampleMessage(static_cast<std::int64_t>(i))));
    QVERIFY(!reader.finished());
    QVERIFY(bytesOf(path()) == before);
}

void GrowingRecord::readsAKilledRunInAReadOnlyFolder() {
    const pid_t child = fork();
    if (child == 0) {
        Recorder recorder(path(), sampleScenario(), sampleHost());
        for (std::int64_t i = 0; i < 100; ++i)
            recorder.message(sampleMessage(i));
        RunReader reader(path());
        for (std::size_t seen = 0; seen < 100; seen += reader.read().messages.size())
            std::this_thread::sleep_for(std::chrono::milliseconds(10));
        kill(getpid(), SIGKILL);
    }
    waitpid(child, nullptr, 0);
    // The WAL without its index, in a folder where nobody may make one: only a copy can be read.
    // The superuser may write everywhere, so another user has to try.
    QVERIFY(unlink((path() + "-shm").c_str()) == 0);
    QVERIFY(chmod(m_folder->path().toLocal8Bit().constData(), 0555) == 0);
    for (const char* suffix : {"", "-wal"})
        QVERIFY(chmod((path() + suffix).c_str(), 0444) == 0);
    const pid_t other = fork();
    if (other == 0) {
        if (getuid() == 0 && setuid(65534) != 0)
            _exit(2);
        try {
            RunReader reader(path());
            _exit(readAll(reader).messages.size() == 100 ? 0 : 1);
        } catch (const FileError& error) {
            fprintf(stderr, "%s\n", error.what());
            _exit(3);
        }
    }
    int status = 0;
    waitpid(other, &status, 0);
    QVERIFY(chmod(m_folder->path().toLocal8Bit().constData(), 0755) == 0);
    QVERIFY(WIFEXITED(status));
    QCOMPARE(WEXITSTATUS(status), 0);
}

QTEST_GUILESS_MAIN(GrowingRecord)
#include "tst_growing_record.moc"
