// SPDX-License-Identifier: GPL-3.0-or-later
// The names of results that are shown together.
#include "engine/scenario/adaptation/scenario_request.h"
#include "engine/scenario/architectures.h"
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/schema/settings.h"
#include "engine/scenario/validation/unused_settings.h"
#include "engine/scenario/validation/validate.h"
#include "engine/setup/choices.h"
#include "engine/setup/result_names.h"
#include "engine/words/catalog_words.h"
#include "tests/support/numbers.h"

#include <nlohmann/json.hpp>

#include <QRegularExpression>
#include <QTest>

#include <map>
#include <random>

using namespace ringside;

namespace {

Scenario namedExample(const std::vector<std::string>& settings = {}) {
    return withSettings(scenarioFromJson(builtInScenarios().front().text), settings);
}

/// As if the user had chosen the architecture in the setup bar, and then these settings.
Scenario chosenInBar(ArchitectureKind kind, const std::vector<std::string>& settings = {}) {
    const ScenarioRequest request = ScenarioRequest(namedExample()).withArchitecture(kind);
    const Scenario shown = request.adapted().scenario;
    return request.withEdit(shown, withSettings(shown, settings)).adapted().scenario;
}

QStringList briefNames(const std::vector<Scenario>& scenarios) {
    return nameResults(scenarios, {.style = NameStyle::Brief}).names;
}

/// Every architecture, and every built-in scenario.
std::vector<Scenario> namingStarts() {
    std::vector<Scenario> starts;
    for (const Architecture& row : catalog())
        starts.push_back(chosenInBar(row.kind));
    for (const BuiltInScenario& example : builtInScenarios())
        starts.push_back(scenarioFromJson(example.text));
    starts.push_back(
        chosenInBar(ArchitectureKind::Pipeline, {"schedule=interleaved", "microbatches=4"}));
    starts.push_back(chosenInBar(ArchitectureKind::Pipeline, {"recompute=full"}));
    starts.push_back(
        withSetting(*std::ranges::find(starts, "llama-3-8b", &Scenario::name), "recompute=full"));
    for (const char* settings : {"optimizer=adam", "overlap=within_step cluster.jitter_s=0.001",
             "compression=top_k", "data.source=csv data.path=a.csv",
             R"(cluster.compute={"kind":"lognormal","mean_s":0.02,"cv":1,"clip":[0.005,1]})",
             R"(cluster.compute={"kind":"per_worker","seconds":[1,2,3,4]})",
             R"(cluster.compute={"kind":"table","seconds":[[1],[2],[3],[4]]})"}) {
        std::vector<std::string> assignments;
        for (const QString& assignment : QString(settings).split(u' '))
            assignments.push_back(assignment.toStdString());
        starts.push_back(namedExample(assignments));
    }
    return starts;
}

/// Values for a field, including ones that differ from its own only in the fifth digit.
std::vector<nlohmann::json> otherValues(const Setting& field, const Scenario& scenario) {
    static const std::map<std::string, const char*> lists{
        {"cluster.stragglers", R"([[{"kind": "fixed", "worker": 1, "factor": 4}],
            [{"kind": "fixed", "worker": 0, "factor": 4}], [{"kind": "random", "delay_s": 0.02}],
            [{"kind": "random", "delay_s": 0.03}]])"},
        {"cluster.nodes", R"([[{"node": "worker-0", "latency_s": 0.01}],
            [{"node": "worker-1", "latency_s": 0.01}]])"},
        {"cluster.machines", R"([[{"name": "a"}, {"name": "b"}],
            [{"name": "a"}, {"name": "b", "latency_s": 0.01}]])"},
        {"model.layers", "[[196, 32, 10], [196, 8, 8, 8, 8, 10], [196, 8, 8, 9, 8, 10]]"},
        {"training.decay", "[[[1, 0.1]], [[1, 0.2]]]"},
        {"faults", R"([[{"at": {"step": 3}, "node": "worker-1", "action": "slow", "factor": 2}],
            [{"at": {"step": 4}, "node": "worker-1", "action": "slow", "factor": 2}]])"},
        {"architecture.buckets", "[2, 3, [[0.5, 0.5], [0.5, 1]], [[0.25, 0.5], [0.75, 1]]]"},
        {"architecture.units", "[[[1, 0.3, 0.7]], [[0.5, 0.2, 0.3], [0.5, 0.2, 0.3]]]"},
        {"architecture.layer_times", R"(["flops", "equal"])"},
        {"architecture.stage_layers", "[[2, 2, 2, 2], [1, 3, 2, 2], [3, 1, 2, 2]]"},
        {"cluster.allreduce_table", R"([{"workers": 4, "rows": [[1000, 0.001], [1e6, 0.1]]},
            {"workers": 4, "rows": [[1000, 0.002], [1e6, 0.1]]}])"},
        {"cluster.racks", "[1, 2]"}, {"cluster.gpus_per_node", "[1, 2, 4, 8]"},
        {"cluster.compute.clip[0]", "[0.001, 0.002]"}, {"data.decimal", R"([".", ","])"},
        {"data.samples", "[100000, 200000]"}, {"model.transformer.parameters", "[7e9, 1.3e10]"},
        {"changes", R"([[{"at": {"cluster_s": 1}, "path": "cluster.latency_s", "value": 0.01}],
            [{"at": {"cluster_s": 2}, "path": "cluster.latency_s", "value": 0.01}]])"}};
    if (const auto found = lists.find(field.path); found != lists.end())
        return nlohmann::json::parse(found->second).get<std::vector<nlohmann::json>>();
    const nlohmann::json own = field.value(scenario);
    const double number = own.is_number() ? own.get<double>() : 0;
    const auto whole = static_cast<std::uint64_t>(number);
    switch (field.type) {
    case SettingType::Number:
        return {number * 1.0001, number / 2, number * 2, field.allowed.low, 0.01, 0.5, 1e6};
    case SettingType::WholeNumber:
        return {whole + 1, whole / 2, whole * 2, 2U, 4U};
    case SettingType::Switch:
        return {true, false};
    case SettingType::Word:
        return {field.words.begin(), field.words.end()};
    case SettingType::Text:
        return {"a", "b"};
    case SettingType::List:
        break;
    }
    return {};
}

/// Unchanged if the field refuses all values.
Scenario withRandomValue(const Scenario& scenario, const Setting& field, std::mt19937_64& random) {
    std::vector<nlohmann::json> values = otherValues(field, scenario);
    std::ranges::shuffle(values, random);
    for (const nlohmann::json& value : values)
        try {
            Scenario changed = scenario;
            field.set(changed, value);
            if (changed != scenario && outOfRange(changed).empty()
                && contradictions(changed).empty())
                return changed;
        } catch (const ScenarioError&) {
            continue;
        }
    return scenario;
}

bool differWithEffect(const Setting& field, const Scenario& a, const Scenario& b) {
    return field.effect != Effect::Neither && takesEffect(field, a) && takesEffect(field, b)
        && field.value(a) != field.value(b);
}

/// Statements with a number are compared with the scenario itself, the others with its texts.
bool holdsFor(const QString& statement, const Scenario& scenario) {
    constexpr NameStyle style = NameStyle::Brief;
    const auto numberIn = [&statement](const char* pattern) {
        return QRegularExpression(pattern).match(statement).captured(1).remove(u',').toInt();
    };
    if (const int workers = numberIn("^(\\d+) worker(s|\\(s\\))?$"))
        return workers == scenario.cluster.workers;
    if (const int batch = numberIn("^batch ([\\d,]+)$"))
        return batch == scenario.training.batch;
    if (statement == "no stragglers")
        return scenario.cluster.stragglers.empty();
    QStringList texts{architectureName(scenario), networkText(scenario), bandwidthText(scenario),
        latencyText(scenario), settingText("cluster.compute", scenario, style)};
    for (const Setting& field : settings())
        if (field.path == "architecture.kind" || takesEffect(field, scenario))
            texts << settingText(field.path, scenario, style);
    return texts.contains(statement);
}

QStringList namingErrors(const std::vector<Scenario>& results, NameStyle style) {
    const ResultNames named = nameResults(results, {.style = style});
    QStringList errors;
    if (QStringList(named.names).removeDuplicates() > 0)
        errors << "equal names: " + named.names.join(" | ");
    const QStringList unnumbered
        = QStringList(named.names).replaceInStrings(QRegularExpression(R"( \(\d+\)$)"), {});
    for (std::size_t a = 0; a < results.size(); ++a) {
        for (const QString& statement : named.caption)
            if (!holdsFor(statement, results[a]))
                errors << statement + " does not hold for " + named.names[qsizetype(a)];
        for (std::size_t b = 0; b < a; ++b)
            for (const Setting& field : settings())
                if (unnumbered[qsizetype(a)] == unnumbered[qsizetype(b)]
                    && differWithEffect(field, results[a], results[b]))
                    errors << QString("only a number shows %1: %2")
                                  .arg(field.path.c_str(), named.names.join(" | "));
    }
    return errors;
}

} // namespace

class ResultNamesTest : public QObject {
    Q_OBJECT
private slots:
    void sideEffectsAreNotNamed() {
        QCOMPARE(briefNames({chosenInBar(ArchitectureKind::Ring, {"batch=50"}),
                     chosenInBar(ArchitectureKind::Ring, {"batch=100"})}),
            (QStringList{"Batch 50", "Batch 100"}));
        QCOMPARE(briefNames({chosenInBar(ArchitectureKind::Ring),
                     chosenInBar(ArchitectureKind::Hierarchical),
                     chosenInBar(ArchitectureKind::EagerSolo)}),
            (QStringList{"Ring", "Hierarchical, 10 Mbit/s between racks", "Eager solo"}));
    }

    void shortenedNamesKeepWhatTellsThemApart() {
        const std::vector<std::string> many{
            "workers=2", "batch=50", "bandwidth=1G", "momentum=0.5"};
        std::vector<std::string> more = many;
        more.emplace_back("learning_rate=0.5");
        const QStringList names = briefNames({chosenInBar(ArchitectureKind::Ring, many),
            chosenInBar(ArchitectureKind::Ring, more), chosenInBar(ArchitectureKind::Ps),
            chosenInBar(ArchitectureKind::Ps, {"learning_rate=0.5"})});
        QVERIFY2(names[1].contains("0.5")
                && names[0].section(u',', 0, -2) != names[1].section(u',', 0, -2),
            qPrintable(names.join(u'|')));
    }

    void aShortNameKeepsItsStraggler() {
        const QString name = briefNames({chosenInBar(ArchitectureKind::Ring),
            chosenInBar(ArchitectureKind::Ps,
                {"workers=6", "batch=50", "optimizer=adam", "bandwidth=1G",
                    R"(stragglers=[{"worker":3,"factor":4}])"})})[1];
        QVERIFY2(name.contains("straggler × 4") && !name.contains("Adam"), qPrintable(name));
    }

    void zeroThatMeansOffIsNotNamedAsANumber() {
        const Scenario off = chosenInBar(ArchitectureKind::EagerQuorum, {"adapt_every=0"});
        QStringList texts;
        for (const Setting& field : settings())
            if (QString(field.about).contains(QRegularExpression("0 = (never|off)")))
                texts << settingText(field.path, off, NameStyle::Brief);
        QVERIFY(texts.contains("fixed quorum"));
        QCOMPARE(texts.filter("0"), QStringList());
        const Scenario on = withSetting(off, "adapt_every=5");
        QVERIFY(settingText("architecture.adapt_every", on, NameStyle::Brief).contains("every 5"));
    }

    void serversAreCounted() {
        QCOMPARE(briefNames({chosenInBar(ArchitectureKind::Ps),
                     chosenInBar(ArchitectureKind::Ps, {"servers=4"}),
                     chosenInBar(ArchitectureKind::Ring)}),
            (QStringList{"1 server", "4 servers", "Ring"}));
    }

    void equalEntriesOfAListAreCounted() {
        const Scenario vgg = workloadScenario(workloadNamed("vgg-16"));
        QCOMPARE(settingText("architecture.units", vgg, NameStyle::Full), "8 equal units");
        Scenario listed = namedExample();
        listed.architecture.layerTimes.listed.assign(4, {0.05, 0.1, 0.1});
        QCOMPARE(bareSettingText("architecture.layer_times", listed), "4 × 0.05/0.1/0.1");
    }

    void oneNodeIsNamedByItsOwnLinks() {
        const Scenario node = withSetting(workloadScenario(workloadNamed("vgg-16")), "workers=4");
        const std::vector both{
            withSetting(node, "bandwidth=2G"), withSetting(node, "bandwidth=40G")};
        QCOMPARE(
            nameResults(both, {.onlyCaption = true}).caption.filter("Ethernet"), QStringList());
        QCOMPARE(nameResults(both).names,
            (QStringList{"2 Gbit/s within nodes", "40 Gbit/s within nodes"}));
    }

    void settingsWithoutEffectAreLeftOut() {
        Scenario other = namedExample();
        other.architecture.servers = 4;
        const ResultNames named = nameResults(std::vector{namedExample(), other});
        QCOMPARE(named.names, (QStringList{"Ring allreduce (1)", "Ring allreduce (2)"}));
        QCOMPARE(named.caption, mainSettings(other));
        QVERIFY(!named.caption.join(u' ').contains("server"));
    }

    /// For every field: a few results that differ in it, and two that differ in anything.
    void namesAndCaptionsHoldForEveryField() {
        const std::vector<Scenario> starts = namingStarts();
        QStringList errors;
        PathSet varied;
        int sets = 0;
        for (const std::uint64_t seed : scenarioNumbers(2)) {
            std::mt19937_64 random(seed);
            const auto oneOf = [&](const auto& list) { return list[random() % list.size()]; };
            for (const Setting& field : settings()) {
                std::vector<Scenario> suitable;
                std::ranges::copy_if(starts, std::back_inserter(suitable),
                    [&field](const Scenario& one) { return takesEffect(field, one); });
                std::ranges::shuffle(suitable, random);
                std::vector results{oneOf(starts)};
                for (const Scenario& start : suitable) // not every start accepts another value
                    if (differWithEffect(field, start, withRandomValue(start, field, random))) {
                        results = {start};
                        break;
                    }
                for (int count = 0; count < 3; ++count) {
                    results.push_back(withRandomValue(results[0], field, random));
                    if (differWithEffect(field, results[0], results.back()))
                        varied.insert(field.path);
                }
                if (random() % 2 == 0)
                    results.push_back(withRandomValue(oneOf(results), oneOf(settings()), random));
                if (random() % 3 == 0)
                    results.push_back(oneOf(starts));
                errors << namingErrors(results, random() % 2 ? NameStyle::Full : NameStyle::Brief);
                ++sets;
            }
        }
        qInfo("%d sets, in which %zu fields differed with an effect", sets, varied.size());
        QVERIFY2(errors.isEmpty(), qPrintable(errors.mid(0, 12).join(u'\n')));
        for (const Setting& field : settings())
            QVERIFY2(
                varied.contains(field.path) || field.effect == Effect::Neither, field.path.c_str());
    }
};

QTEST_MAIN(ResultNamesTest)
#include "tst_result_names.moc"
