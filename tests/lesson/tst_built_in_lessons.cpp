// SPDX-License-Identifier: GPL-3.0-or-later
// Every lesson that ships keeps its promises, for every value that a student can draw.
#include "engine/lesson/lesson_check.h"
#include "engine/lesson/lesson_files.h"
#include "tests/lesson/lesson_rows.h"
#include "tests/support/tier.h"

#include <QRegularExpression>
#include <QTest>

using namespace ringside;

class BuiltInLessonsTest : public QObject {
    Q_OBJECT
private slots:
    void holds_data() {
        addLessonRows({"second-server", "solo", "gpipe-and-1f1b"}, byTier(false, true, true));
    }
    void holds() {
        QFETCH(int, number);
        const int seeds = byTier(1, 1, 8);
        const Lesson lesson = readBuiltInLesson(builtInLessons()[static_cast<std::size_t>(number)]);
        const LessonReport report = rehearse(lesson, seeds, m_facts);
        for (const PromiseRange& range : report.promises)
            QVERIFY2(range.holds, range.failure.c_str());
        for (const Fault& fault : report.faults)
            QFAIL((fault.path + ": " + fault.sentence).english().c_str());
        QVERIFY(report.promises.size() >= 3);
        QVERIFY2(report.longestRunS < 40, "too long to be watched");
    }

    void germanAsksTheSame_data() { addLessonRows({}, true); }
    void germanAsksTheSame() {
        QFETCH(int, number);
        const BuiltInLesson& builtIn = builtInLessons()[static_cast<std::size_t>(number)];
        const Lesson english = readBuiltInLesson(builtIn),
                     german = readBuiltInLesson(builtIn, "de");
        QVERIFY(german.title != english.title);
        for (std::size_t act = 0; act < actNames.size(); ++act) {
            QCOMPARE(german.acts[act].parts.size(), english.acts[act].parts.size());
            for (std::size_t part = 0; part < german.acts[act].parts.size(); ++part)
                QCOMPARE(german.acts[act].parts[part].place.run,
                    english.acts[act].parts[part].place.run);
        }
    }

    void guessingOneLetterEarnsAtMostAThird() {
        std::map<std::ptrdiff_t, int> correct;
        int choices = 0;
        for (const BuiltInLesson& builtIn : builtInLessons()) {
            const auto answers = readBuiltInLesson(builtIn)
                                     .act(Act::Transfer)
                                     .question.value_or(LessonQuestion{})
                                     .answers;
            if (!answers.empty())
                ++correct[std::ranges::find(answers, 1, &Answer::place) - answers.begin()];
            choices += answers.empty() ? 0 : 1;
        }
        QVERIFY(choices >= 12);
        for (const auto& [position, count] : correct)
            QVERIFY2(3 * count <= choices, qPrintable(QString::number(position)));
    }

    void courseIntroducesTheStandardTerms() {
        QString english, german;
        for (const BuiltInLesson& builtIn : builtInLessons()) {
            english += paragraphs(readBuiltInLesson(builtIn)).join(' ');
            german += paragraphs(readBuiltInLesson(builtIn, "de")).join(' ');
        }
        for (const char* term : {"allreduce", "reduce-scatter", "allgather", "parameter server",
                 "straggler", "staleness", "latency", "bandwidth", "error feedback"})
            QVERIFY2(english.contains(term, Qt::CaseInsensitive), term);
        for (const char* term : {"Allreduce", "Reduce-Scatter", "Allgather", "Parameter-Server",
                 "Straggler", "Staleness", "Latenz", "Bandbreite", "Error Feedback"})
            QVERIFY2(german.contains(term), term);
    }

    /// A definition sets its term in italics.
    void theFirstLessonWithATermDefinesIt() {
        for (const QString term : {"allreduce", "bandwidth", "speedup", "backward pass", "ring",
                 "chunks", "shard", "latency", "collectives", "straggler", "quorum", "seeds",
                 "optimizer", "momentum", "activations", "forward pass", "MLP", "transformer",
                 "token", "Adam", "fused kernels", "logits", "rack", "NVLink"}) {
            const QRegularExpression word("\\b" + term + "\\b");
            QString text;
            for (std::size_t index = 0; !text.contains(word); ++index)
                text = paragraphs(readBuiltInLesson(builtInLessons().at(index))).join(' ');
            QVERIFY2(text.contains('*' + term + '*', Qt::CaseInsensitive),
                qPrintable(term + " in: " + text.left(60)));
        }
    }

    void endsWithFormulaAndSource_data() { addLessonRows({}, true); }
    void endsWithFormulaAndSource() {
        QFETCH(int, number);
        const BuiltInLesson& builtIn = builtInLessons()[static_cast<std::size_t>(number)];
        for (const bool german : {false, true}) {
            QStringList texts = paragraphs(readBuiltInLesson(builtIn, german ? "de" : "en"));
            QVERIFY(texts.takeLast().startsWith(german ? "Quelle: " : "Source: "));
            const QString summary = texts.takeLast();
            QVERIFY(summary.contains(" = "));
            QVERIFY(summary.contains("PyTorch") || summary.contains("NCCL"));
        }
    }

private:
    /// The text that students read, without presenter notes.
    static QStringList paragraphs(const Lesson& lesson) {
        QStringList texts;
        for (const LessonAct& act : lesson.acts)
            for (const LessonPart& part : act.parts)
                if (part.kind == LessonPart::Kind::Text)
                    texts += QString::fromStdString(part.text).simplified();
        return texts;
    }

    SimulatedFacts m_facts;
};

QTEST_GUILESS_MAIN(BuiltInLessonsTest)
#include "tst_built_in_lessons.moc"
