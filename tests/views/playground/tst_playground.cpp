// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/catalog/catalog.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/sample_count.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/transformer/transformer_validation.h"
#include "engine/setup/slowdown.h"
#include "engine/simulated/simulate.h"
#include "tests/support/numbers.h"
#include "tests/support/tier.h"
#include "views/charts/run_figures.h"
#include "views/charts/worker_waits.h"
#include "views/playground/playground.h"
#include "views/playground/playground_controls.h"
#include "views/playground/playground_scenario.h"
#include "views/portable/moment/run_store.h"
#include "views/portable/whatif/conclusion_text.h"
#include "views/results/run_tally.h"

#include <QRandomGenerator>
#include <QTemporaryDir>
#include <QTest>

using namespace ringside;
using Json = nlohmann::json;

namespace {

/// A simulated run as the Run tab holds it.
struct DesktopRun {
    explicit DesktopRun(const Scenario& scenario) {
        const QTemporaryDir folder;
        const std::string path = folder.filePath("run.ringside").toStdString();
        simulate(scenario, {.causes = false, .recordPath = path});
        RunTally tally(scenario);
        RunReader reader(path);
        store.begin(scenario);
        readBatches(reader, [&](const RunBatch& batch) {
            store.append(batch);
            tally.add(batch);
        });
        totals = tally.totals();
    }
    RunStore store;
    RunTotals totals;
};

} // namespace

class TestPlayground : public QObject {
    Q_OBJECT

    Json ask(const Json& request) { return Json::parse(m_playground.answer(request.dump())); }
    Playground m_playground;

private slots:
    void offersEveryArchitecture() {
        const Scenario start = scenarioFromLink("first-run");
        for (std::size_t index = 0; index < catalog().size(); ++index) {
            const Scenario scenario
                = withControl(ScenarioRequest(start), "architecture", index).adapted().scenario;
            QVERIFY(scenario.architecture.kind == catalog()[index].kind);
            const Json run
                = ask({{"op", "run"}, {"scenario", scenarioLink(scenario)}, {"effort", "quick"}});
            QVERIFY2(!run.contains("error"), run.dump().c_str());
            QVERIFY(!run["page"]["rounds"].empty());
        }
    }

    void pipelineHasControlsOfItsOwn() {
        const auto edit = [&](const Json& from, const char* control, int index) {
            return ask({{"op", "edit"}, {"scenario", from["link"]}, {"choices", from["choices"]},
                {"control", control}, {"index", index}});
        };
        const Json start = ask({{"op", "edit"}, {"scenario", "first-run"}});
        const auto hidesMicrobatches = [](const Json& state) {
            return std::ranges::none_of(state["controls"], [](const Json& control) {
                return control["axis"] == "architecture.microbatches" && control["hidden"] == false;
            });
        };
        QVERIFY(hidesMicrobatches(start));
        const Json pipeline = edit(start, "architecture", int(ArchitectureKind::Pipeline));
        QVERIFY(pipeline["notes"].get<std::string>().starts_with("Adjusted: "));
        QVERIFY(!hidesMicrobatches(pipeline));
        const Json interleaved = edit(pipeline, "option", 2);
        const Json chosen = edit(interleaved, "second-option", 1);
        QCOMPARE(scenarioFromLink(chosen["link"]).architecture.microbatches, 20);
        const Json ring = edit(pipeline, "architecture", int(ArchitectureKind::Ring));
        QCOMPARE(scenarioFromLink(ring["link"]).model, scenarioFromLink(pipeline["link"]).model);
        QVERIFY(edit(ring, "model", 1)["link"] == "first-run");
    }

    void anySequenceOfChoicesIsValidAndSurvivesTheLink() {
        QRandomGenerator random(1);
        ScenarioRequest request(scenarioFromLink("first-run"));
        for (int change = 0; change < byTier(300, 300, 1500); ++change) {
            const Json controls = controlsJson(request);
            const Json& control = controls[random.bounded(quint32(controls.size()))];
            if (control["hidden"] == true)
                continue;
            const ScenarioRequest next = withControl(
                request, control["id"], random.bounded(quint32(control["options"].size())));
            const auto [changed, adjustments, notes, errors, factor] = next.adapted();
            if (changed.cluster.gradientBytes && splitsModel(changed.architecture.kind))
                continue; // refused: a timing study has no layers
            if (changed.model.transformer && !supportsTransformers(changed.architecture.kind))
                continue;
            if (control["id"] == "option" && !errors.empty() && gridOf(changed).stages == 1
                && changed.architecture.schedule == PipelineSchedule::Interleaved)
                continue; // refused: the workers or layers are too few to interleave
            if (control["id"] == "workers" && globalBatch(changed) > assumedSampleCount(changed))
                continue; // refused: a step would need more samples than there are
            QVERIFY2(errors.empty(),
                errors.empty()
                    ? ""
                    : (errors[0].sentence.english() + scenarioToText(changed, -1)).c_str());
            QVERIFY(scenarioFromLink(scenarioLink(changed)) == changed);
            request = next;
        }
    }

    void ringFollowsItsClosedForm() {
        const Json run = ask({{"op", "run"}, {"scenario", "first-run"}, {"effort", "full"}});
        const double epoch = 50 * (0.02 + 6 * (1e-4 + 53032.0 / 4 * 8 / 100e6));
        QVERIFY(std::abs(run["time"]["seconds"].get<double>() / epoch - 1) < 1e-3);
        const Json point
            = ask({{"op", "curve"}, {"scenario", "first-run"}})["series"][0]["points"][3];
        QCOMPARE(point[3].get<double>(), 4.0);
        QVERIFY(std::abs(point[4].get<double>() / epoch - 1) < 1e-3);
        QVERIFY(!run.contains("result"));
    }

    void waitsAndTimeEqualTheDesktops_data() {
        QTest::addColumn<int>("architecture");
        for (int index = 0; const Architecture& row : catalog())
            QTest::newRow(std::string(row.id).c_str()) << index++;
    }

    void waitsAndTimeEqualTheDesktops() {
        QFETCH(const int, architecture);
        Scenario start = scenarioFromLink("one-slow-worker");
        start.training.epochs = 1;
        const Scenario scenario
            = withControl(ScenarioRequest(start), "architecture", std::size_t(architecture))
                  .adapted()
                  .scenario;
        const DesktopRun desktop(scenario);
        const WaitRows waits = WorkerWaits::ofPhase(desktop.store, desktop.totals, 0, {}, {});
        const Json run
            = ask({{"op", "run"}, {"scenario", scenarioLink(scenario)}, {"effort", "full"}});
        const Json& scenes = run["page"]["scenes"];
        const int item = run["page"]["panel"]["rows"]["item"], word = scenes["items"][item][1];
        QStringList lines{waits.headings().first()};
        for (const WorkerWait& worker : waits.workers)
            lines << waits.description(worker);
        QCOMPARE(QString::fromStdString(scenes["words"][word]), lines.join(u'\n'));
        QCOMPARE(run["time"]["seconds"].get<double>(),
            desktop.totals.phases.front().epochSeconds.value_or(0));
    }

    void curvesEqualTheDesktops_data() { waitsAndTimeEqualTheDesktops_data(); }
    void curvesEqualTheDesktops() {
        QFETCH(const int, architecture);
        Scenario start = scenarioFromLink("first-run");
        start.training.epochs = 1;
        const Scenario scenario
            = withControl(ScenarioRequest(start), "architecture", std::size_t(architecture))
                  .adapted()
                  .scenario;
        const WhatIfQuestion question{
            WhatIfRequest({scenario, scenario.cluster.compute.seconds}), Slider::Latency};
        WhatIfCurves curves = formulaCurves(question);
        if (curves.isPending)
            curves = simulatedCurves(question, curves);
        const Json chart = ask({{"op", "curve"}, {"scenario", scenarioLink(scenario)},
            {"axis", "cluster.latency_s"}, {"simulates", true}});
        const WhatIfCurves cursor = curvesAtCursor(question, Effort::Simulation);
        const auto& [latency, own] = *cursor.curves.front().points.begin();
        QVERIFY(QString::fromStdString(chart["conclusion"])
                .startsWith(pointText(cursor, cursor.curves.front(), latency, own.value)));
        QCOMPARE(chart["series"].size(), curves.curves.size());
        for (std::size_t index = 0; const Curve& curve : curves.curves) {
            const Json& points = chart["series"][index++]["points"];
            QCOMPARE(points.size(), curve.points.size());
            for (const Json& point : points)
                QCOMPARE(point[4].get<double>(), curve.points.at(point[3]).value);
        }
    }

    void theBaselineLiesOnExactlyOneCurve_data() {
        QTest::addColumn<QString>("control");
        QTest::addColumn<int>("index");
        QTest::addColumn<bool>("isFaint");
        QTest::newRow("straggler") << "stragglers" << 1 << true;
        QTest::newRow("bandwidth") << "bandwidth" << 2 << true;
        QTest::newRow("workers") << "workers" << 7 << false;
        QTest::newRow("momentum") << "training" << 1 << false;
        for (int index = 0; const Architecture& row : catalog())
            QTest::newRow(std::string(row.id).c_str()) << "architecture" << index++ << false;
    }

    void theBaselineLiesOnExactlyOneCurve() {
        QFETCH(const QString, control);
        QFETCH(const int, index);
        QFETCH(const bool, isFaint);
        const Json edited = ask({{"op", "edit"}, {"scenario", "first-run"},
            {"control", control.toStdString()}, {"index", index}});
        const Json chart
            = ask({{"op", "curve"}, {"scenario", edited["link"]}, {"choices", edited["choices"]},
                {"baseline", edited["baseline"]}, {"tried", Json::array({"first-run"})}});
        const Json& last = chart["series"].back();
        QCOMPARE(last.value("faint", false), isFaint);
        if (isFaint)
            QVERIFY(chart["tried"] == Json::array({Json::array({last["name"], 4})}));
    }

    void aPreparedQuestionIsAnsweredOnlyAlongItsAxis() {
        for (int index = 0; const PlaygroundQuestion& asked : playgroundQuestions()) {
            Json request{{"op", "curve"}, {"scenario", scenarioLink(asked.scenario)},
                {"question", index++}, {"simulates", true}};
            const Json chart = ask(request);
            QVERIFY2(
                chart["answersQuestion"] == true && !chart["answer"].get<std::string>().empty(),
                qPrintable(asked.text));
            request["simulates"] = false;
            request["axis"]
                = asked.question.axis == Slider::Workers ? "training.batch" : "cluster.workers";
            QVERIFY2(ask(request)["answersQuestion"] == false, qPrintable(asked.text));
        }
    }

    void theAccuracyRaceShowsBothRunsAgainstTime() {
        const Json content = ask({{"op", "lesson"}, {"name", "race"}, {"student", ""}}).flatten();
        std::vector<double> ends; // of the same epoch
        for (const auto& [path, value] : content.items())
            if (path.find("/Why/picture/curves/") != path.npos && path.ends_with("/points/1/0"))
                ends.push_back(value);
        QCOMPARE(ends.size(), 2U);
        QVERIFY(ends[0] > 2 * ends[1]); // the ring waits 60 ms in every step of 30 ms
    }

    void aProvisionalTimeIsMarkedAndNotCompared() {
        const Json edited = ask({{"op", "edit"}, {"scenario", "first-run"}, {"slow", 1}});
        QCOMPARE(edited["baseline"].get<std::string>(), "first-run");
        const auto headline = [&](bool isFinal) -> std::string {
            const Json shown{{"scenario", edited["link"]}, {"baseline", "first-run"},
                {"isFinal", isFinal}, {"time", {{"seconds", 2}, {"shares", {1, 0, 0}}}}};
            return ask({{"op", "tried"}, {"rows", Json::array({shown})}, {"shown", shown},
                {"baseline",
                    {{"scenario", "first-run"}, {"isFinal", true},
                        {"time", {{"seconds", 1}}}}}})["headline"][0];
        };
        QCOMPARE(headline(false), "2 s per epoch (provisional)");
        QVERIFY(headline(true).starts_with("2 s per epoch: 2.0× as long"));
    }

    void aLinkKeepsTheHeldRival() {
        Json state = ask({{"op", "edit"}, {"scenario", "first-run"}, {"rival", "ring"},
            {"control", "architecture"}, {"index", int(ArchitectureKind::Tree)}});
        state = ask({{"op", "edit"}, {"scenario", state["link"]}, {"baseline", state["baseline"]},
            {"undone", state["undone"]}, {"rival", state["rival"]}, {"set", "workers=8"}});
        const Scenario ring = scenarioFromLink(state["baseline"]);
        QVERIFY(ring.architecture.kind == ArchitectureKind::Ring && ring.cluster.workers == 8);
        QCOMPARE(scenarioFromLink(state["undone"]).cluster.workers, 4);
    }

    void aTappedWorkerIsSlowedTwiceAndThenNormal() {
        Json state{{"link", "first-run"}};
        for (const double factor : {2.0, 4.0, 1.0}) {
            state = ask({{"op", "edit"}, {"scenario", state["link"]}, {"slow", 1}});
            QCOMPARE(slowdownOf(scenarioFromLink(state["link"]), 1).value_or(0), factor);
        }
    }

    void trainingReportsProgress() {
        std::vector<double> reported;
        m_playground.setProgress([&](double done) { reported.push_back(done); });
        const Json run = ask({{"op", "run"}, {"scenario", "first-run"}, {"effort", "train"}});
        m_playground.setProgress({});
        QVERIFY(run["result"]["evaluations"].back()["test_accuracy"].get<double>() > 0.78);
        QVERIFY(reported.size() > 3 && std::ranges::is_sorted(reported) && reported.back() <= 1);
    }

    void countsTheStepsThatRan() {
        Scenario scenario = scenarioFromLink("first-run");
        for (const char* setting : {"architecture.kind=eager-solo", "epoch_by=samples",
                 R"(stragglers=[{"kind":"fixed","worker":3,"factor":4}])"})
            scenario = withSetting(scenario, setting);
        const Json run
            = ask({{"op", "run"}, {"scenario", scenarioLink(scenario)}, {"effort", "full"}});
        const int steps = run.at("page").at("count");
        QVERIFY(steps > 1000 && run["complete"] == true);
        const QString extent = QString::fromStdString(run["extent"]).remove(u',');
        QVERIFY2(extent.contains(QStringLiteral("all %1 steps").arg(steps)), qPrintable(extent));
    }

    void runShorterThanAnEpochHasARow() {
        const Json run = ask({{"op", "run"}, {"scenario", "resnet-50"}, {"effort", "quick"}});
        QCOMPARE(run["epochs"].size(), 2);
        const QStringList cells = QString::fromStdString(run["epochs"][1]).split(u',');
        QVERIFY(cells[3].isEmpty());
        QVERIFY(std::abs(cells[4].toDouble() / cells[5].toDouble() - 1) < 0.01);
    }

    /// The page still has the sliders of the MLP.
    void aSliderMayMoveJustAfterAChoice() {
        const auto control = [](const Json& state, const char* id) {
            const Json& all = state.at("controls");
            return *std::find_if(
                all.begin(), all.end(), [id](const Json& one) { return one["id"] == id; });
        };
        const Json start = ask({{"op", "edit"}, {"scenario", "first-run"}});
        const Json models = control(start, "model")["options"],
                   stops = control(start, "workers")["values"];
        const auto vgg = std::find_if(models.begin(), models.end(),
            [](const std::string& name) { return name.starts_with("VGG-16"); });
        const Json chosen = ask({{"op", "edit"}, {"scenario", "first-run"}, {"control", "model"},
            {"index", vgg - models.begin()}});
        for (const auto& [wanted, nearest] : {std::pair{10, "8"}, {16, "16"}, {64, "64"}}) {
            const Json moved = ask({{"op", "edit"}, {"scenario", chosen["link"]},
                {"choices", chosen["choices"]}, {"control", "workers"},
                {"index", std::find(stops.begin(), stops.end(), wanted) - stops.begin()},
                {"value", wanted}});
            QCOMPARE(moved.value("error", ""), "");
            QCOMPARE(control(moved, "workers").value("text", ""), nearest);
        }
    }

    void aHeldRivalKeepsTheNameOfItsEntry() {
        const ComparedSetup setup(ScenarioRequest(scenarioFromLink("llama-3-8b")));
        for (const BaselineEntry& entry : baselineEntries(setup))
            if (const auto held = ComparedSetup(setup.request, entry.choice).baseline;
                held && held->isHeld)
                QCOMPARE(entry.text, "always " + held->name);
    }

    void errorsNameTheirCause() {
        const std::pair<Json, const char*> cases[]{
            {{{"op", "edit"}, {"scenario", "first-run"}, {"set", "workers=65"}}, "64 workers"},
            {{{"op", "edit"}, {"scenario", "our-own-room"}}, "cannot measure"},
            {{{"op", "edit"}, {"scenario", "fashion-full"}}, "only fashion-mini"},
            {{{"op", "edit"}, {"scenario", "resnet-50"}, {"set", "segment_bytes=1024"}},
                "segments"},
            {{{"op", "run"}, {"scenario", "resnet-50"}, {"effort", "train"}}, "timing study"},
            {{{"op", "lesson"}, {"name", "nothing"}, {"student", ""}}, "no lesson named nothing"}};
        for (const auto& [request, part] : cases) {
            const std::string error = ask(request).value("error", "");
            QVERIFY2(error.find(part) != error.npos, (request.dump() + ": " + error).c_str());
        }
    }
};

QTEST_GUILESS_MAIN(TestPlayground)
#include "tst_playground.moc"
