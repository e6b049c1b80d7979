// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/catalog/catalog.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/transformer/transformer_validation.h"
#include "views/playground/playground.h"
#include "views/playground/playground_controls.h"
#include "views/playground/playground_scenario.h"

#include <QRandomGenerator>
#include <QTest>

using namespace ringside;
using Json = nlohmann::json;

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
            const Json& controls = state["controls"];
            return (*std::ranges::find(controls, Json("microbatches"),
                [](const Json& control) { return control["id"]; }))["hidden"]
                .get<bool>();
        };
        QVERIFY(hidesMicrobatches(start));
        const Json pipeline = edit(start, "architecture", int(ArchitectureKind::Pipeline));
        QVERIFY(pipeline["notes"].get<std::string>().starts_with("Adjusted: "));
        QVERIFY(!hidesMicrobatches(pipeline));
        const Json interleaved = edit(pipeline, "schedule", 2);
        const Json chosen = edit(interleaved, "microbatches", 1);
        QCOMPARE(scenarioFromLink(chosen["link"]).architecture.microbatches, 20);
        QVERIFY(edit(pipeline, "architecture", int(ArchitectureKind::Ring))["link"] == "first-run");
    }

    void anySequenceOfChoicesIsValidAndSurvivesTheLink() {
        QRandomGenerator random(1);
        ScenarioRequest request(scenarioFromLink("first-run"));
        for (int change = 0; change < 1500; ++change) {
            const Json controls = controlsJson(request.adapted().scenario);
            const Json& control = controls[random.bounded(quint32(controls.size()))];
            const ScenarioRequest next = withControl(
                request, control["id"], random.bounded(quint32(control["options"].size())));
            const auto [changed, adjustments, notes, errors, factor] = next.adapted();
            if (changed.cluster.gradientBytes && splitsModel(changed.architecture.kind))
                continue; // refused: a timing study has no layers
            if (changed.model.transformer && !supportsTransformers(changed.architecture.kind))
                continue;
            QVERIFY2(errors.empty(),
                errors.empty() ? "" : (errors[0].sentence + scenarioToText(changed, -1)).c_str());
            QVERIFY(scenarioFromLink(scenarioLink(changed)) == changed);
            request = next;
        }
    }

    void ringFollowsItsClosedForm() {
        const Json run = ask({{"op", "run"}, {"scenario", "first-run"}, {"effort", "full"}});
        const double epoch = 50 * (0.02 + 6 * (1e-4 + 53032.0 / 4 * 8 / 100e6));
        QVERIFY(std::abs(run["point"][1].get<double>() / epoch - 1) < 1e-3);
        QVERIFY(std::abs(run["curve"][3][1].get<double>() / epoch - 1) < 1e-3);
        QVERIFY(!run.contains("result"));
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
