// SPDX-License-Identifier: GPL-3.0-or-later
// The values that web pages and the playground offer in each lesson's variation.
#include "engine/lesson/lesson_files.h"
#include "views/portable/lesson/compared_runs.h"
#include "views/portable/lesson/lesson_parts.h"

#include <QTest>

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

using namespace ringside;

namespace {

/// The results of all tries: one row per value of the first control.
using Results = std::vector<std::vector<double>>;

Results resultsOf(const nlohmann::json& tries) {
    const std::size_t rows = tries["controls"][0]["words"].size();
    Results results(rows);
    for (std::size_t i = 0; const nlohmann::json& tried : tries["tries"])
        results[i++ * rows / tries["tries"].size()].push_back(
            tried.is_array() ? tried[1].get<double>() : NAN);
    return results;
}

/// Whether the condition holds for some of the values, but not for all.
bool turns(const auto& values, const auto& condition) {
    return std::ranges::any_of(values, condition) && !std::ranges::all_of(values, condition);
}

/// What the tries must contain to answer a variation's question.
const std::map<std::string, std::function<bool(const Results&)>> answerable{
    {"where-time-goes", // on the slowest link, half the compute time gains less than 10 %
        [](const Results& r) { return r[0][1] < 1.1 * r[0][0]; }},
    {"one-server", // eight workers against four
        [](const Results& r) {
            return turns(r, [](const auto& row) { return 1.5 * row[3] < row[2]; });
        }},
    {"second-server", [](const Results& r) { return r[0].size() >= 4; }},
    {"three-ways", // the ring against peer-to-peer
        [](const Results& r) { return turns(r, [](const auto& row) { return row[2] < row[0]; }); }},
    {"bill-a-batch", // the best batch size is not at an end of the list
        [](const Results& r) {
            const auto best = std::ranges::min_element(r);
            return best != r.begin() && best != r.end() - 1;
        }},
    {"one-slow-worker", // two stragglers within 10 % of each other lie around five healthy workers
        [](const Results& r) {
            const auto slower = std::ranges::upper_bound(r[1], r[0][0]);
            return slower > r[1].begin() + 1 && slower != r[1].end() && *slower < 1.1 * slower[-1];
        }},
    {"watching-quorum", [](const Results& r) { return r.back()[0] < 0.99 * r[r.size() - 2][0]; }},
    {"meet-less-often", // the longest period gains a lot on slow links, and nothing on fast ones
        [](const Results& r) {
            return r.back()[0] < 0.5 * r[0][0] && r.back().back() > 0.9 * r[0].back();
        }},
    {"a-hundredth", // some fractions without error feedback come within a point of all values
        [](const Results& r) {
            return turns(r, [&](const auto& row) { return row[0] >= r.back()[0] - 0.01; });
        }},
};

} // namespace

class LessonVariationsTest : public QObject {
    Q_OBJECT
private slots:
    void offersWhatItsQuestionNeeds_data() {
        QTest::addColumn<int>("number");
        for (int number = 0; const BuiltInLesson& lesson : builtInLessons())
            QTest::newRow(std::string(lesson.name).c_str()) << number++;
    }

    void offersWhatItsQuestionNeeds() {
        QFETCH(const int, number);
        PreparedLesson lesson(
            LessonSource(number).read(), QString(), std::make_shared<SimulatedRecords>());
        QVERIFY(ComparedRuns(lesson, Act::Flip).scenario()
            == lesson.rehearsal().scenario(lesson.picture(Act::Flip).run));

        PlayedRuns runs([] { return true; });
        const nlohmann::json tries = triesOf(lesson, Act::Flip, runs, TryResults::Included);
        for (const nlohmann::json& control : tries["controls"]) {
            const std::set<std::string> words = control["words"];
            QVERIFY2(words.size() > 1 && words.size() == control["words"].size(),
                control.dump().c_str());
        }
        std::set<double> values;
        for (const nlohmann::json& tried : tries["tries"])
            if (tried.is_array())
                values.insert(tried[1].get<double>());
        QVERIFY2(values.size() > 1, "the chart ignores the choice");

        const auto found = answerable.find(lesson.lesson().name);
        QCOMPARE(found != answerable.end(), lesson.paragraphs(Act::Flip).back().endsWith('?'));
        if (found != answerable.end())
            QVERIFY2(found->second(resultsOf(tries)), tries["tries"].dump().c_str());
    }
};

QTEST_MAIN(LessonVariationsTest)
#include "tst_lesson_variations.moc"
