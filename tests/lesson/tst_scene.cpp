// SPDX-License-Identifier: GPL-3.0-or-later
// Moments of runs become steps of an own lesson, which is a lesson like any other.
#include "engine/base/error.h"
#include "engine/lesson/lesson_check.h"
#include "engine/lesson/lesson_files.h"
#include "engine/lesson/scene.h"
#include "engine/scenario/schema/scenario_json.h"

#include <QTest>

#include <algorithm>

using namespace ringside;

namespace {

Scene sceneOf(int workers, int round, const char* words) {
    Scene scene;
    scene.scenario = scenarioFromJson(builtInScenarios().front().text);
    scene.scenario.cluster.workers = workers;
    scene.scenario.cluster.stragglers = {{.kind = StragglerKind::Fixed, .worker = 1, .factor = 2}};
    scene.round = round;
    scene.words = words;
    scene.note = "Everybody waits [for one].\nLook.";
    return scene;
}

} // namespace

class SceneTest : public QObject {
    Q_OBJECT
private slots:
    void aSceneBeginsALesson() {
        const std::string text = withScene("", sceneOf(6, 7, "Look here"));
        const Lesson lesson = readLesson(text, "own.md");
        QVERIFY(text.find("1. [Look here](scene-1/stage?round=7). Everybody waits")
            != std::string::npos);
        QCOMPARE(scenariosOf(lesson, {}).at("scene-1").cluster.workers, 6);
        QCOMPARE(scenariosOf(lesson, {}).at("scene-1").cluster.stragglers.size(), std::size_t(1));
        SimulatedFacts facts;
        QVERIFY(rehearse(lesson, 1, facts).holds());
    }

    void scenesFollowEachOther() {
        std::string text = withScene("", sceneOf(6, 7, "First"));
        text = withScene(text, sceneOf(6, 9, "Second"));
        text = withScene(text, sceneOf(4, 1, "Third"));
        const Lesson lesson = readLesson(text, "own.md");
        QCOMPARE(lesson.runs.size(), std::size_t(3)); // the same settings are one run
        const auto& parts = lesson.act(Act::Why).parts;
        const auto list = std::ranges::find_if(
            parts, [](const LessonPart& part) { return part.text.starts_with("1. [First]"); });
        QVERIFY(list != parts.end());
        QCOMPARE(placesIn(list->text).size(), std::size_t(3));
        QVERIFY(list->text.find("\n3. [Third](scene-2/stage?round=1). ") != std::string::npos);
    }

    void aSceneFitsIntoEveryBuiltInLesson() {
        for (const BuiltInLesson& lesson : builtInLessons())
            QVERIFY(withScene(lesson.text, sceneOf(4, 1, "Here")).size() > lesson.text.size());
        QVERIFY_EXCEPTION_THROWN(withScene("# No lesson", sceneOf(4, 1, "Here")), ScenarioError);
    }
};

QTEST_GUILESS_MAIN(SceneTest)
#include "tst_scene.moc"
