// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/random.h"
#include "engine/scenario/quantity_text.h"
#include "engine/scenario/schema/data_path.h"
#include "engine/scenario/schema/field_lookup.h"
#include "engine/scenario/schema/quantity_parser.h"
#include "engine/scenario/schema/relaxed_json.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/schema/synonyms.h"
#include "engine/scenario/validation/unused_settings.h"
#include "engine/sweep/sweep_input.h"

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <fstream>

using namespace ringside;

namespace {

using Texts = std::vector<std::string>;
using TextPairs = std::vector<std::pair<const char*, const char*>>;

template <typename Action>
QString errorOf(Action action) {
    try {
        action();
    } catch (const ScenarioError& error) {
        return error.what();
    }
    return {};
}

/// The fields that the warnings name.
QString warnedFields(const Texts& warnings) {
    QStringList fields;
    for (const std::string& warning : warnings)
        fields << QString::fromStdString(warning.substr(0, warning.find(' ')));
    return fields.join(' ');
}

QString unusedAmong(const Texts& assignments, const ScenarioUse& use = {}) {
    UnusedSettings unused(assignments);
    unused.addScenario(withSettings({}, assignments), use);
    return warnedFields(unused.warnings());
}

} // namespace

class TypedValues : public QObject {
    Q_OBJECT
private slots:
    void typedValuesEqualPlainOnes() {
        const char* rate = "cluster.bandwidth_bits_per_s=1e10";
        const char* layers = "model.layers=[196,32,10]";
        for (const auto& [typed, plain] :
            TextPairs{{"bandwidth=10Gbit/s", rate}, {"bw=10 Gbps", rate},
                {"cluster.bandwidth=1.25GB/s", rate}, {"bandwidth=10GbE", rate},
                {"bandwidth=10,000,000,000", rate}, {"latency=250us", "cluster.latency_s=0.00025"},
                {"latency = 250\u00A0\u00B5s", "cluster.latency_s=0.00025"},
                {"latency=0,5 ms", "cluster.latency_s=0.0005"},
                {"gradient_size=25MB", "cluster.gradient_bytes=25e6"},
                {"segment_bytes=1MiB", "cluster.segment_bytes=1048576"},
                {"packet_loss=1%", "cluster.loss=0.01"}, {"momentum=.9", "training.momentum=0.9"},
                {"steps=10k", "training.steps=10000"}, {"steps=1,000 steps", "training.steps=1000"},
                {"Batch-Size=32", "training.batch=32"}, {"model.layers=196-32-10", layers},
                {"layers=196, 32, 10", layers}, {"layers=(196,32,10)", layers},
                {"layers=[196 32 10]", layers}, {"cluster.emulate=False", "cluster.emulate=false"},
                {"emulate=off", "cluster.emulate=false"},
                {"overlap=yes", "architecture.overlap=within_step"},
                {"steps=None", "training.steps=null"}, {"stragglers=none", "cluster.stragglers=[]"},
                {"name=2024", "name=\"2024\""}, {"name=1.10", "name=\"1.10\""},
                {"architecture=FSDP", "architecture.kind=sharded"},
                {"model.loss=mse", "model.loss=mean_squared_error"},
                {"training.lr=1e-2", "training.learning_rate=0.01"},
                {"data.label=3", "data.label=\"3\""},
                {"data.drop=[id, 2, \"a,b\"]", "data.drop=id,2,\"a,b\""},
                {"decay=[[2 epochs, 10%]]", "training.decay=[[2,0.1]]"},
                {"stragglers=[{delay: 5ms, factor: 2x}]",
                    "cluster.stragglers=[{\"delay_s\":0.005,\"factor\":2}]"}})
            QVERIFY2(withSetting({}, typed) == withSetting({}, plain), typed);
    }

    void errorsNameTheCause() {
        for (const auto& [typed, cause] : TextPairs{{"latency=1Gbit/s", "wrong unit"},
                 {"bandwidth=10GB", "wrong unit"}, {"latency=5%", "wrong unit"},
                 {"steps=3 epochs", "number of steps"}, {"lr=2x", "without a unit"},
                 {"latency=5m", "ambiguous"}, {"latency=5", "ambiguous"},
                 {"bandwidth=1gb/s", "ambiguous"}, {"gradient_bytes=25Mb", "ambiguous"},
                 {"bandwidth=1,500 Mbit/s", "ambiguous"}, {"steps=100,200", "ambiguous"},
                 {"data.header_line=None", "ambiguous"}, {"steps=10\u00B3", "unknown unit"},
                 {"loss=mse", "\"cluster.loss\" or \"model.loss\""},
                 {"training.optimizer=rmsprop", "sgd, adam and adamw"},
                 {"cluster.latency_ms=5", "value is in s"},
                 {"cluster.bandwith=1G", "bandwidth_bits_per_s"},
                 {"layers=[196,32,10", "lacks a closing ]"},
                 {"layers=196,32,10]", "lacks an opening ["},
                 {"stragglers=[{kind: fixed, worker: 1]", "lacks a closing }"},
                 {"decay=2,0.1", "such as [[10,0.1]]"},
                 {"compute.seconds=1,2,3,4", "list in brackets"},
                 {"cluster.compute.cv=1", "log-normal"}})
            QVERIFY2(errorOf([text = typed] { withSetting({}, text); }).contains(cause), typed);
        for (const char* typed : {"architecture.kind=pipeline", "model.loss=mae", "training.clip=1",
                 "model.activation=gelu", "model.name=x"}) {
            const QString error = errorOf([&] { withSetting({}, typed); });
            QVERIFY2(!error.isEmpty() && !error.contains("did you mean"), qPrintable(error));
        }
    }

    void everySynonymResolves() {
        for (const Synonyms& entry : synonyms()) {
            const FieldSchema* field = fieldSchema(entry.path);
            QVERIFY(field);
            QVERIFY(entry.value.empty() || std::ranges::count(field->words, entry.value) == 1);
            const std::string parent(entry.path.substr(0, entry.path.rfind('.') + 1));
            for (const std::string_view name : splitAt(entry.names, " "))
                QVERIFY2(entry.value.empty()
                        ? canonicalFieldPath(parent + std::string(name)) == entry.path
                        : canonicalWord(*field, name) == entry.value,
                    name.data());
        }
    }

    void unitsScaleWithoutRoundingError() {
        constexpr std::tuple<const char*, Unit, std::uint64_t, int> units[]{
            {"ns", Unit::Seconds, 1, -9}, {"us", Unit::Seconds, 1, -6},
            {" ms", Unit::Seconds, 1, -3}, {"min", Unit::Seconds, 60, 0}, {"%", Unit::None, 1, -2},
            {"GiB", Unit::Bytes, 1 << 30, 0}, {"kbit", Unit::Bytes, 125, 0},
            {"MB/s", Unit::BitsPerSecond, 8, 6}, {"Tbps", Unit::BitsPerSecond, 1, 12}};
        Random random(1, Purpose::SyntheticData);
        for (int i = 0; i < 5000; ++i) {
            const auto& [suffix, unit, factor, exponent] = units[random.below(std::size(units))];
            const std::uint64_t digits = random.below(1'000'000'000);
            std::string typed = std::to_string(digits);
            const std::size_t decimals = random.below(typed.size() + 1);
            typed.insert(typed.size() - decimals, 1, '.');
            const double literal
                = QString("%1e%2").arg(digits * factor).arg(exponent - int(decimals)).toDouble();
            QVERIFY2(
                parseQuantity(typed + suffix, {unit}).value == literal, (typed + suffix).c_str());
        }
    }

    void printedValuesReadBack() {
        Random random(2, Purpose::SyntheticData);
        for (int i = 0; i < 1000; ++i) {
            const double value = QString("%1e%2")
                                     .arg(1 + random.below(999))
                                     .arg(int(random.below(22)) - 10)
                                     .toDouble();
            for (const Unit unit : {Unit::None, Unit::Seconds, Unit::Bytes, Unit::BitsPerSecond}) {
                QVERIFY(parseQuantity(exactText(value, unit), {unit}).value == value);
                QVERIFY(std::abs(
                            parseQuantity(amountText(value, unit), {unit}).value.value_or(0) / value
                            - 1)
                    < 0.0051);
            }
        }
    }

    void randomSettingsAreRejectedOrRoundTrip() {
        const auto tokens
            = splitAt("1|0|25|.|,|-|e| |ms|G|B|/s|%|x|[|]|{|}|:|\"|'|None|on|\xFF", "|");
        Random random(3, Purpose::SyntheticData);
        int accepted = 0;
        for (int i = 0; i < 600; ++i) {
            std::string typed = settings()[random.below(settings().size())].path + '=';
            for (std::uint64_t n = 1 + random.below(3); n > 0; --n)
                typed += tokens[random.below(tokens.size())];
            Scenario scenario;
            if (!errorOf([&] { scenario = withSetting({}, typed); }).isEmpty())
                continue;
            ++accepted;
            QVERIFY2(scenarioFromJson(scenarioToText(scenario)) == scenario, typed.c_str());
        }
        QVERIFY(accepted > 30);
    }

    void handWrittenFilesAreRead() {
        const Scenario scenario
            = scenarioFromJson("// comment\n{\u201Cname\u201D: 'a \"b\" // c', lr: .5, /* old */ "
                               "\"cluster.workers\": \"2\",\n"
                               "architecture: ps, servers: 2, cluster: {compute: {kind: "
                               "per_worker, seconds: [10ms, 20 ms,],}}, # end\n"
                               "changes: [{at: {cluster_s: 1min}, path: latency, value: 250us}],}");
        QCOMPARE(scenario.name, std::string("a \"b\" // c"));
        QCOMPARE(scenario.training.learningRate, 0.5);
        QCOMPARE(serverCount(scenario), 2);
        QVERIFY(scenario.cluster.compute.perWorker == std::vector({0.01, 0.02}));
        QVERIFY(scenario.changes.at(0) == PlannedChange({60, "cluster.latency_s", "0.00025"}));
        for (const BuiltInScenario& builtIn : builtInScenarios())
            QCOMPARE(
                toStandardJson(std::string(builtIn.text) + '#'), std::string(builtIn.text) + ' ');
        for (const char* text :
            {"{lr: 1, training: {lr: 2}}", "{lr: 0,5}", "{layers: [196, 1,024, 10]}"})
            QVERIFY_THROWS_EXCEPTION(ScenarioError, scenarioFromJson(text));
    }

    void sweepsGetPlainNumbers() {
        SweepPlan plan;
        plan.axes = {sweepAxis("latency=0,250us, 1ms"), sweepAxis("bandwidth=1e8,1Gbps"),
            sweepAxis("name=1,1.10")};
        QCOMPARE(plan.axes[0].path, std::string("cluster.latency_s"));
        QCOMPARE(plan.axes[0].values, (Texts{"0", "0.00025", "0.001"}));
        QCOMPARE(plan.axes[1].values, (Texts{"1e8", "1000000000"}));
        const SweepPlan stored = sweepFromText(sweepText(plan));
        for (std::size_t i = 0; i < placesOf(plan); ++i) {
            QVERIFY(placeOf(stored, valuesAt(plan, i)) == i);
            QVERIFY(scenarioAt(stored, valuesAt(stored, i)) == scenarioAt(plan, valuesAt(plan, i)));
        }
        const SweepPlan written = sweepFromText(
            "```json\n{ringside_sweep: 1, repeat: '3', simulate: yes, vary: {lr: [1%]}}\n```");
        QVERIFY(written.repeats == 3 && written.simulate);
        QCOMPARE(written.axes.at(0).values, Texts{"0.01"});
        for (const char* text :
            {"cluster.latency_s=1,5ms", "gradient_bytes=1,10MB", "momentum=0,05"})
            QVERIFY2(errorOf([&] { sweepAxis(text); }).contains("ambiguous"), text);
    }

    void settingsWithoutEffectAreNamed() {
        QCOMPARE(unusedAmong({"data.path=a.csv", "architecture.keep=1%"}),
            "architecture.keep data.path");
        QCOMPARE(unusedAmong({"architecture.keep=0.1", "compression=topk"}), "");
        QCOMPARE(unusedAmong({"architecture={servers: 2}"}), "architecture.servers");
        QCOMPARE(unusedAmong({"architecture=tree", "overlap=none"}), "");
        QCOMPARE(unusedAmong({"servers=2"}, {.architectures = {ArchitectureKind::Ps}}), "");
        const Texts native{"emulate=no", "bandwidth=1e4", "stragglers[0].factor=2"};
        QCOMPARE(unusedAmong(native), "cluster.bandwidth_bits_per_s");
        QCOMPARE(unusedAmong(native, {.modelled = true}), "");
        QCOMPARE(unusedAmong(native, {.modelled = true, .calibrated = true}),
            "cluster.bandwidth_bits_per_s");

        SweepPlan plan;
        plan.axes = {sweepAxis("servers=1,2,4")};
        QCOMPARE(
            warnedFields(unusedSweepSettings(plan, sweepPoints(plan), {})), "architecture.servers");
        plan.axes.push_back(sweepAxis("architecture=allreduce,ps"));
        QCOMPARE(warnedFields(unusedSweepSettings(plan, sweepPoints(plan), {})), "");
        plan.base.architecture.period = 9;
        QCOMPARE(warnedFields(unusedSweepSettings(plan, sweepPoints(plan), {}, plan.base)),
            "architecture.period");
    }

    void dataIsFoundBesideTheFile() {
        const QTemporaryDir temporary;
        const std::string folder = std::filesystem::canonical(temporary.path().toStdString());
        std::filesystem::create_directory(folder + "/project");
        const std::string table = folder + "/project/trees.csv", file = folder + "/project/s.json";
        std::ofstream(table) << "1,a\n";
        std::ofstream(file) << "\xEF\xBB\xBF{data: {source: csv, path: trees.csv}}";
        const auto restore
            = qScopeGuard([before = QDir::currentPath()] { QDir::setCurrent(before); });
        std::filesystem::current_path(folder);
        QCOMPARE(scenarioFromFile(file).data.path, table);
        for (const char* recorded : {"trees.csv", "/moved/away/trees.csv"}) {
            DataSettings data;
            data.path = recorded;
            locateRecordedData(data, "project/a.ringside");
            QCOMPARE(data.path, table);
        }
        std::ofstream("trees.csv") << "2,b\n";
        QCOMPARE(scenarioFromFile(file).data.path, std::string("trees.csv"));
        qputenv("HOME", folder.c_str());
        QCOMPARE(withSetting({}, "data.path=~/project/trees.csv").data.path, table);
    }
};

QTEST_APPLESS_MAIN(TypedValues)
#include "tst_typed_values.moc"
