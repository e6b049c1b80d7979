// SPDX-License-Identifier: GPL-3.0-or-later
// The curves of What if and their conclusion, against closed forms, `predict` and the simulator.
#include "engine/advice/conclusion.h"
#include "engine/catalog/catalog.h"
#include "engine/prediction/estimator.h"
#include "engine/scenario/cluster/random_timing.h"
#include "engine/scenario/partition/parallel_grid.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/paths.h"
#include "tests/support/tier.h"
#include "views/portable/whatif/conclusion_text.h"

#include <QProcess>
#include <QTemporaryFile>
#include <QTest>

#include <nlohmann/json.hpp>

#include <cmath>
#include <random>

using namespace ringside;

namespace {

using Kinds = std::vector<ArchitectureKind>;

Setup firstRun(const std::vector<std::string>& settings = {}) {
    return {withSettings(scenarioFromJson(builtInScenarios().front().text), settings), 0.02};
}

WhatIfCurves completeCurves(const WhatIfQuestion& question) {
    const WhatIfCurves curves = formulaCurves(question);
    return curves.isPending ? simulatedCurves(question, curves) : curves;
}

QString conclusionFor(const WhatIfQuestion& question) {
    const WhatIfCurves curves = completeCurves(question);
    const WhatIfCurves cursor = curvesAtCursor(question, Effort::Standard);
    const SetupAnswer answer = whatIfAnswer(cursor);
    return QStringList{
        answer.headline() + '.', answer.explanation(), nearestFindingText(curves, cursor.own)}
        .join(' ')
        .simplified();
}

WhatIfQuestion exampleNamed(const QString& start) {
    for (const ExampleQuestion& example : exampleQuestions())
        if (example.text.startsWith(start))
            return example.question;
    throw std::out_of_range(start.toStdString());
}

double predictedByCommand(const Scenario& scenario) {
    QTemporaryFile file;
    if (!file.open() || file.write(scenarioToText(scenario).c_str()) < 0 || !file.flush())
        return NAN;
    QProcess command;
    command.start(buildPath("bin/ringside-cli"),
        {"predict", file.fileName(), "--json", "--kind",
            QString::fromUtf8(architecture(scenario.architecture.kind).id)});
    command.waitForFinished(-1);
    return nlohmann::json::parse(
        command.readAll().toStdString())["rows"][0]["model"]["whole_epoch_s"];
}

/// The second curve's simulated time over the first one's.
double simulatedRatio(const WhatIfQuestion& question, const WhatIfCurves& curves,
    const Finding& crossing, double value) {
    const WhatIfRequest request = question.request.with(question.axis, value);
    const auto seconds = [&](std::size_t curve) {
        const Setup setup
            = rivalSetup(request, request.adjusted().setup, curves.curves[curve].rival).value();
        return estimateEpoch(
            modelInput(setup.scenario, setup.measuredSeconds), {Effort::Simulation})
            .wholeEpochSeconds();
    };
    return seconds(crossing.curve) / seconds(crossing.other);
}

WhatIfQuestion randomQuestion(std::mt19937& random, ArchitectureKind kind) {
    const auto pick = [&random](const auto& values) { return values[random() % values.size()]; };
    WhatIfQuestion question{WhatIfRequest(firstRun({"training.epochs=2"}))
            .with(kind)
            .with(Slider::Workers, pick(std::array{4, 6, 8}))
            .with(Slider::Bandwidth, pick(std::array{3e7, 1e8, 1e9}))
            .with(Slider::Latency, pick(std::array{1e-5, 1e-4, 3e-3}))
            .with(Slider::Straggler, pick(std::array{1.0, 1.0, 1.5}))};
    question.architectures = Kinds{pick(catalog()).kind,
        pick(Kinds{ArchitectureKind::Ps, ArchitectureKind::Ring, ArchitectureKind::P2p})};
    if (question.architectures->front() == question.architectures->back())
        question.architectures->pop_back();
    std::vector<Slider> sliders = actingSliders(question, question.request.adjusted().setup);
    question.axis = pick(sliders);
    if (question.axis == Slider::Workers) // so that the data set ends the axis at 20 workers
        question.request = question.request.with(Slider::Batch, 250);
    return question;
}

/// Two curves with these values at 1, 2, 3 and so on, and this noise.
WhatIfCurves curvesWith(
    const std::vector<double>& first, const std::vector<double>& second, double noise) {
    WhatIfCurves curves{Slider::Straggler, WhatIfResult::EpochTime, firstRun()};
    for (const std::vector<double>* values : {&first, &second}) {
        Curve& curve = curves.curves.emplace_back(Curve{.name = values == &first ? "A" : "B"});
        for (double x = 1; const double value : *values) {
            curve.points[x] = {.setup = curves.own, .value = value, .noise = noise};
            curves.values.insert(x++);
        }
    }
    return curves;
}

} // namespace

class CurvesTest : public QObject {
    Q_OBJECT
private slots:
    /// A step sends 14 chunks of W/8 one after the other, or 7 gradients at once.
    void ringAndPeerToPeerCrossWhereTheClosedFormSays() {
        const WhatIfQuestion question{.request = WhatIfRequest(firstRun({"workers=8"})),
            .axis = Slider::Latency,
            .baseline = {.heldRival = ArchitectureKind::P2p}};
        const double transfer = gradientBytes(firstRun().scenario) * 8 / 1e8;
        const double latency = (7 * transfer - 14 * transfer / 8) / 13;
        const Finding crossing = analyzeCurves(completeCurves(question)).findings.back();
        QVERIFY(std::abs(crossing.ends().at(0).x / latency - 1) < 3e-3);
        QCOMPARE(conclusionFor(question),
            "721 ms per epoch: 1.7× as fast as Peer to peer (1.24 s). Peer to peer is faster than "
            "Ring from a latency of 1.71 ms upwards.");
    }

    void noArtefactBecomesAFinding() {
        const WhatIfRequest mlp(firstRun());
        const QString servers = conclusionFor({mlp, Slider::Servers});
        QVERIFY2(!servers.contains("faster than Ring"), qPrintable(servers));
        const QString eager = conclusionFor({.request = mlp.with(ArchitectureKind::EagerSolo),
            .axis = Slider::Bandwidth,
            .baseline = {mlp.choices()}});
        QVERIFY2(eager.contains(" Ring (1.35 s)") && !eager.contains(u'×')
                && !eager.contains("faster than"),
            qPrintable(eager));
        const WhatIfCurves pipeline
            = formulaCurves({mlp.with(ArchitectureKind::Pipeline), Slider::Batch});
        QVERIFY(pipeline.curves[0].points.size() > 5);
        for (const auto& [batch, point] : pipeline.curves[0].points)
            QCOMPARE(point.setup.scenario.architecture, pipeline.own.scenario.architecture);
        const QString llama = conclusionFor({exampleNamed("Does Llama").request, Slider::Bandwidth,
            WhatIfResult::StepTime, Kinds()});
        QVERIFY2(llama.contains("Bandwidth between nodes has no effect here"), qPrintable(llama));
        qInfo().noquote() << servers << eager << llama;
    }

    /// A step computes 100 samples at 0.8 ms each, and sends 2 (w - 1) chunks.
    void aFixedGlobalBatchGivesStrongScaling() {
        const WhatIfCurves curves
            = formulaCurves({WhatIfRequest(firstRun()).withFixedGlobalBatch(true)});
        QCOMPARE(curves.curves[0].points.size(), std::size_t(9)); // the divisors of 100
        const double transfer = gradientBytes(curves.own.scenario) * 8 / 1e8;
        for (const auto& [w, point] : curves.curves[0].points)
            QVERIFY(
                std::abs(point.value / (50 * (0.08 / w + 2 * (w - 1) * (transfer / w + 1e-4))) - 1)
                < 0.005);
    }

    void aTransformerKeepsItsGlobalBatchByAccumulating() {
        const WhatIfRequest llama = exampleNamed("Does Llama").request.withFixedGlobalBatch(true);
        for (const int workers : {4, 16, 32}) {
            const Scenario scenario
                = llama.with(Slider::Workers, workers).adjusted().setup.scenario;
            QCOMPARE(globalBatch(scenario), llama.fixedGlobalBatch());
            QCOMPARE(scenario.training.batch, 1);
        }
    }

    void aBaselineIsNeverReplacedSilently() {
        const WhatIfRequest tooLong
            = exampleNamed("Does Llama").request.with(Slider::Sequence, 32768);
        const QString text = conclusionFor({.request = tooLong.withRecomputation(true),
            .axis = Slider::ZeroStage,
            .result = WhatIfResult::Throughput,
            .baseline = {tooLong.choices()}});
        QVERIFY2(text.startsWith("Tight fit") && text.contains("The baseline does not fit"),
            qPrintable(text));
    }

    void aFasterGpuDoesNotMakeAModelFit() {
        const WhatIfRequest ring = exampleNamed("Which bandwidth")
                                       .request.with(Slider::Workers, 8)
                                       .with(ArchitectureKind::Ring);
        QVERIFY(conclusionFor({ring.with(Slider::ComputeTime, 0.1), Slider::Latency})
                .startsWith("Out of memory"));
    }

    void theCursorsRivalLiesOnItsCurve() {
        const WhatIfQuestion question{exampleNamed("Does Llama").request.with(Slider::Workers, 64),
            Slider::ZeroStage, WhatIfResult::Memory};
        QCOMPARE(curvesAtCursor(question, Effort::Formula).curves.at(1).points.at(3).value,
            formulaCurves(question).curves.at(1).points.at(3).value);
    }

    void workersThatHarmAreReportedAndAdvisedAgainst() {
        const WhatIfRequest slow = WhatIfRequest(firstRun()).with(Slider::Bandwidth, 1e6);
        const QString text = conclusionFor({.request = slow,
            .architectures = Kinds(),
            .baseline = {.chosen = withFewestWorkers(slow.choices())}});
        QVERIFY2(text.contains("8.2× as long as with 1 worker")
                && text.contains("beats a single worker from 43"),
            qPrintable(text));
        const Advice advice = predictedAdvice(slow.adjusted().setup);
        QCOMPARE(conclusionOf(advice).best->remedy, Remedy::FewerWorkers);
        QCOMPARE(conclusionOf(advice).best->epochSeconds, 200 * 0.02);
        const Advice late = predictedAdvice(
            WhatIfRequest(firstRun()).with(Slider::Straggler, 4).adjusted().setup);
        QCOMPARE(std::ranges::count(late.rows, Remedy::LeaveOutStraggler, &Advised::remedy), 1);
    }

    void aPipelinesCurveKeepsItsReplicas() {
        const WhatIfCurves curves
            = formulaCurves({WhatIfRequest(firstRun()).with(ArchitectureKind::Pipeline)});
        QVERIFY(curves.curves.front().points.size() > 3);
        for (const auto& [workers, point] : curves.curves.front().points)
            QCOMPARE(gridOf(point.setup.scenario).stages, static_cast<int>(workers));
    }

    void theCaptionNamesAStragglerThatALoneWorkerLacks() {
        const WhatIfCurves curves
            = formulaCurves({WhatIfRequest(firstRun()).with(Slider::Straggler, 2)});
        QVERIFY(nameResults(shownResults(curves)).caption.join(", ").contains("2× slowdown"));
    }

    void everyExampleIsAnswerable() {
        for (const auto& [text, question] : exampleQuestions())
            QVERIFY2(answerable(question) == question && question.request.adjusted().isValid,
                qPrintable(text));
    }

    void pointsEqualPredictAndCrossingsHoldInTheSimulator() {
        const int cases = int(catalog().size());
        int points = 0, crossings = 0;
        double worst = 0;
        for (int seed = 0; seed < cases; ++seed) {
            std::mt19937 random{unsigned(seed)};
            const WhatIfQuestion question
                = randomQuestion(random, catalog()[std::size_t(seed) % catalog().size()].kind);
            const WhatIfCurves curves = completeCurves(question);
            const QByteArray name
                = QString("seed %1: %2").arg(seed).arg(sliderName(question.axis)).toUtf8();
            QVERIFY2(curves.curves[0].points.size() > 1, name);
            for (const Curve& curve : curves.curves)
                for (const auto& [x, point] : curve.points)
                    if (isFullTier() || random() % 8 == 0) {
                        QVERIFY2(
                            std::abs(predictedByCommand(point.setup.scenario) / point.value - 1)
                                < 1e-9,
                            name + ", " + curve.name.toUtf8());
                        ++points;
                    }
            for (const Finding& found : analyzeCurves(curves).findings)
                for (const Finding::End& end : found.ends()) {
                    if (found.kind > Finding::Kind::ClearlyAhead)
                        continue;
                    const double gap = simulatedRatio(question, curves, found, end.x) - 1;
                    const bool isExact
                        = found.kind == Finding::Kind::Ahead && !infoOf(question.axis).isWhole;
                    QVERIFY2((isExact ? std::abs(gap) : gap) < 0.02,
                        name + findingText(curves, found).toUtf8());
                    worst = std::max(worst, isExact ? std::abs(gap) : 0);
                    ++crossings;
                }
        }
        qInfo("%d points, %d crossings, at most %.2f %% apart", points, crossings, 100 * worst);
        QVERIFY(points > 50 && crossings > 5);
    }

    void draggingASliderArrivesOnItsCurve() {
        for (const Architecture& row : catalog()) {
            WhatIfQuestion question{WhatIfRequest(firstRun()).with(row.kind)};
            question.architectures = Kinds();
            for (const Slider axis : actingSliders(question, question.request.adjusted().setup)) {
                question.axis = axis;
                const WhatIfCurves curves = formulaCurves(question);
                const QByteArray name
                    = QString::fromUtf8(row.id).toUtf8() + ", " + sliderName(axis).toUtf8();
                QVERIFY2(curves.curves[0].points.size() > 1, name);
                const auto& [x, point] = *std::next(curves.curves[0].points.begin());
                WhatIfQuestion dragged = question;
                dragged.request = question.request.with(axis, 2 * x).with(axis, x);
                const double value = curvesAtCursor(dragged, Effort::Formula)
                                         .curves[0]
                                         .points.begin()
                                         ->second.value;
                QVERIFY2(std::abs(value / point.value - 1) < 1e-9, name);
            }
        }
    }

    void aFindingNeedsTwoPointsAndThreePercentAndSmallSegments() {
        const auto leads = [](const WhatIfCurves& curves) {
            return std::ranges::count(analyzeCurves(curves).findings, 1U, &Finding::curve);
        };
        const std::vector<double> flat{1, 1, 1, 1};
        QCOMPARE(leads(curvesWith(flat, {2, 2, 0.5, 2}, 0.005)), 0);
        QCOMPARE(leads(curvesWith(flat, {2, 2, 0.98, 0.98}, 0.005)), 0);
        QCOMPARE(leads(curvesWith(flat, {2, 2, 0.9, 0.9}, 0.06)), 0);
        WhatIfCurves curves = curvesWith(flat, {2, 2, 0.9, 0.9}, 0.005);
        QCOMPARE(leads(curves), 1);
        curves.curves[1].points.at(3).withSmallSegments = 1.05;
        QCOMPARE(leads(curves), 0);
    }

    void randomTimingGivesNoExactCrossing() {
        const Setup start = firstRun({"training.epochs=1",
            R"(cluster.compute={"kind":"lognormal","mean_s":0.02,"cv":0.5})"});
        const WhatIfCurves curves = completeCurves({WhatIfRequest(start), Slider::Latency,
            WhatIfResult::EpochTime, Kinds{ArchitectureKind::Ps}});
        QCOMPARE(analyzeCurves(curves).findings.at(0).kind, Finding::Kind::ClearlyAhead);
        QVERIFY(curves.curves[0].points.begin()->second.noise > 0.01);
    }

    void theConclusionHoldsAtTheCursor() {
        WhatIfCurves curves = curvesWith({1, 9, 1}, {2, 2, 2}, 0.005), cursor = curves;
        curves.axis = cursor.axis = Slider::Batch;
        curves.values.erase(2);
        cursor.values = {2};
        for (std::size_t index = 0; index < 2; ++index) {
            curves.curves[index].rival.kind = cursor.curves[index].rival.kind
                = ArchitectureKind(index);
            cursor.curves[index].points = {{2, curves.curves[index].points.extract(2).mapped()}};
        }
        QCOMPARE(analyzeCurves(curves).findings.at(0).kind, Finding::Kind::NearBest);
        QVERIFY(analyzeCurves(withCursorPoints(curves, cursor)).findings.empty());
    }

    void coincidingCurvesShareOneLabel() {
        QCOMPARE(curveLabels(curvesWith({1, 2, 3}, {1.01, 2, 3}, 0)), QStringList({"A = B", ""}));
        QCOMPARE(curveLabels(curvesWith({1, 2, 3}, {1, 2, 4}, 0)), QStringList({"A", "B"}));
    }

    void aStragglerBringsEagerSgdWhichIsMarked() {
        const WhatIfCurves curves
            = formulaCurves({WhatIfRequest(firstRun()).with(Slider::Straggler, 2)});
        QCOMPARE(markedName(curves, curves.curves.back()), "Eager solo*");
        QCOMPARE(markedName(curves, curves.curves.front()), "Ring");
        QCOMPARE(
            curves.curves.back().points.at(4).setup.scenario.training.epochBy, EpochBy::Samples);
    }
};

QTEST_MAIN(CurvesTest)
#include "tst_curves.moc"
