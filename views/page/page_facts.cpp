// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/page/page_facts.h"

#include "engine/answer/run_answer.h"
#include "engine/answer/run_baseline.h"
#include "engine/results/epoch_evaluation.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/workload.h"
#include "engine/setup/choices.h"
#include "engine/setup/layout_table.h"
#include "engine/trace/setting_changes.h"
#include "engine/words/catalog_words.h"
#include "engine/words/change_words.h"
#include "engine/words/number_text.h"
#include "views/charts/settings_caption.h"
#include "views/portable/moment/python_presenter.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/moment/stall.h"
#include "views/portable/page/page_request.h"
#include "views/portable/page/page_text.h"

#include <QDir>
#include <QFileInfo>
#include <QLocale>
#include <QStringList>

#include <cmath>
#include <numeric>

namespace ringside {

namespace {

constexpr std::size_t mostChangesTold = 20;

std::string factRow(const QString& name, const std::string& markup) {
    return markup.empty() ? std::string() : "<dt>" + escaped(name) + "</dt><dd>" + markup + "</dd>";
}

std::string cell(const std::string& element, const std::string& scope, const QString& text) {
    return '<' + element + scope + '>' + escaped(text) + "</" + element + '>';
}

std::string table(const QString& caption, const QStringList& head, const QList<QStringList>& rows) {
    std::string markup = "<table><caption>" + escaped(caption) + "</caption><thead><tr>";
    for (const QString& name : head)
        markup += cell("th", " scope=\"col\"", name);
    markup += "</tr></thead><tbody>";
    for (const QStringList& row : rows) {
        markup += "<tr>" + cell("th", " scope=\"row\"", row.front());
        for (const QString& value : row.mid(1))
            markup += cell("td", "", value);
        markup += "</tr>";
    }
    return markup + "</tbody></table>";
}

QString number(double value, int digits = 3) {
    return std::isfinite(value) ? QLocale().toString(value, 'g', digits) : QStringLiteral("–");
}

RunKind kindOf(const PageRun& run) {
    return run.store.run() ? run.store.run()->kind : kindOfProcesses(run.scenario());
}

QString timesText(const PageRun& run) {
    if (workloadOf(run.scenario()) == Workload::Script)
        return PageText::tr(
            "simulated from the script's recorded calls and operation counts, at %1")
            .arg(deviceFact(run.scenario()));
    switch (kindOf(run)) {
    case RunKind::Simulated:
        return PageText::tr(
            "simulated: a simulator computed the times; no worker processes were started");
    case RunKind::Emulated:
        return PageText::tr("emulated: real processes trained and exchanged messages; times show "
                            "how long the emulated cluster would take");
    case RunKind::Measured:
        break;
    }
    return PageText::tr("measured: real processes trained and exchanged messages; times are "
                        "wall-clock measurements");
}

QString recordedText(const PageRun& run) {
    const HostRow& host = run.store.host();
    const auto& row = run.store.run();
    const QString date = row ? QString::fromStdString(row->startedAt).left(10) : QString();
    const QString version = QString::fromStdString(host.version);
    const std::vector<MachineRow>& machines = run.store.machines();
    if (machines.empty())
        return PageText::tr("%1 with Ringside %2 on %3 cores")
            .arg(date, version, QString::number(host.cores));
    const int cores = std::accumulate(machines.begin(), machines.end(), 0,
        [](int sum, const MachineRow& machine) { return sum + machine.cores; });
    return PageText::tr("%1 with Ringside %2 (number of machines: %3, total cores: %4)")
        .arg(date, version, QString::number(machines.size()), QString::number(cores));
}

QString roundsText(const PageRun& run, std::size_t kept) {
    const std::size_t all = run.store.rounds().size();
    return kept == all
        ? PageText::tr("all %1").arg(all)
        : PageText::tr(
              "%1 of %2. The animation includes the first, last and slowest steps, the steps "
              "around "
              "faults, and evenly spaced steps in between. Charts and tables cover the whole run")
              .arg(kept)
              .arg(all);
}

/// What was done to the run while it went on.
std::string changesMarkup(const PageRun& run) {
    std::string markup;
    std::size_t told = 0;
    for (const ChangeEvent& change : run.store.changes()) {
        const QString words = changeWords(change, run.workers());
        if (words.isEmpty())
            continue;
        if (++told > mostChangesTold)
            return markup + ", …";
        markup += (markup.empty() ? "" : ", ")
            + escaped(PageText::tr("%1 at %2").arg(words, durationText(change.at.seconds())));
    }
    return markup;
}

QStringList epochRow(const PageRun& run, const EpochRow& epoch) {
    QString accuracy = QStringLiteral("–");
    if (const EvaluationRow* row = evaluationOfEpoch(
            epoch.epoch + 1, run.scenario(), run.store.epochs(), run.store.evaluations()))
        accuracy
            = isRegression(run.scenario()) ? number(row->testLoss) : shareText(row->testAccuracy);
    return {QString::number(epoch.epoch + 1), number((epoch.end - epoch.begin).seconds()),
        epoch.trainLoss == 0 ? QStringLiteral("–") : number(epoch.trainLoss), accuracy};
}

QStringList nodeRow(const PageRun& run, const NodeAccount& node) {
    QStringList cells{shortName(node.node, run.workers()), number(node.compute.seconds()),
        number(node.exposedCommunication.seconds()), number(node.wait.seconds()),
        number(node.bytesSent.value / 1e6)};
    if (const auto rank = static_cast<std::size_t>(node.node); rank < run.receivingWaits.size())
        cells << (node.node < run.workers()
                ? QStringLiteral("–")
                : number((node.exposedCommunication + run.receivingWaits[rank]).seconds()));
    return cells;
}

} // namespace

/// Why the run has no result; empty if it has one.
static QString obstacleText(const PageRun& run) {
    const RunStore& store = run.store;
    if (const QString cycle = deadlockSentence(store.latestCalls()); run.unfinished
        && store.end()->topic == Topic::CodeDeadlock && !cycle.isEmpty()
        && workloadOf(run.scenario()) != Workload::Script)
        return cycle;
    if (run.unfinished)
        return capital(QString::fromStdString(store.end()->text)) + u'.';
    const std::optional<Stall> stall = stallOf(store);
    return stall ? stallSentence(*stall, store) : QString();
}

static SetupAnswer withDepartures(SetupAnswer answer, const RunStore& store) {
    answer.cause = (departures(store.changes(), store.crew()) << answer.cause).join(u' ').trimmed();
    return answer;
}

QString pageSentence(const PageRun& run, SetupAnswer answer) {
    const QString obstacle = obstacleText(run);
    return obstacle.isEmpty() ? answerParagraph(withDepartures(std::move(answer), run.store))
                              : obstacle;
}

std::string pageAnswer(const PageRun& run, const SetupAnswer& answer, const QString& name) {
    const QString headline = standaloneHeadline(answer);
    const std::string prefix = name.isEmpty() ? "" : escaped(name) + ": ";
    if (headline.isEmpty() || !obstacleText(run).isEmpty())
        return "<p>" + prefix + escaped(pageSentence(run, answer)) + "</p>";
    const auto paragraph = [](const std::string& attributes, const QString& text) {
        return text.isEmpty() ? "" : "<p" + attributes + '>' + escaped(text) + "</p>";
    };
    return "<h2 id=\"headline\">" + prefix + escaped(headline) + "</h2>"
        + paragraph("", withDepartures(answer, run.store).cause)
        + paragraph(" id=\"price\"", answer.price.text)
        + paragraph(" class=\"small\"", (answer.note + u' ' + answer.details).trimmed());
}

QString pageSetup(const PageRun& run, const PageRequest& request) {
    const RunStore& store = run.store;
    QString settings = request.rounds
        ? settingsCaption(store, request.rounds->first, request.rounds->second)
        : phasesCaption(store, 0, store.phases().size() - 1);
    const QString separator = QStringLiteral(" · ");
    const bool isTransformer = supports(run.scenario(), Capability::GpuCosts);
    return (isTransformer ? modelText(run.scenario()) + separator : QString())
        + workersText(run.workers()) + separator
        + settings.replace(QStringLiteral("; "), separator);
}

QString pageKind(const PageRun& run) {
    return runKindText(kindOf(run));
}

Scenario pageScenario(const PageRun& run) {
    Scenario scenario = run.scenario();
    repeatChanges(scenario, run.store.changes());
    const QFileInfo data(QDir::cleanPath(QString::fromStdString(scenario.data.path)));
    scenario.data.path = data.fileName().toStdString();
    return withoutStaleNotes(scenario);
}

std::string pageFacts(const PageRun& run, std::size_t kept) {
    return factRow(PageText::tr("Timing"), escaped(timesText(run)))
        + factRow(PageText::tr("Memory"), escaped(memoryWarningText(run.scenario())))
        + factRow(PageText::tr("Recorded"), escaped(recordedText(run)))
        + factRow(PageText::tr("Seed"), std::to_string(run.scenario().seed))
        + factRow(PageText::tr("Steps included"), escaped(roundsText(run, kept)))
        + factRow(PageText::tr("Changes during the run"), changesMarkup(run))
        + factRow(PageText::tr("Notes"), escaped(notesText(pageScenario(run))));
}

std::string pageTables(const PageRun& run) {
    QList<QStringList> epochs, nodes;
    for (const EpochRow& epoch : run.store.epochs())
        epochs << epochRow(run, epoch);
    for (const NodeAccount& node : run.store.accounts())
        nodes << nodeRow(run, node);
    QStringList nodeColumns{PageText::tr("node"), PageText::tr("compute"), PageText::tr("send"),
        PageText::tr("wait"), PageText::tr("sent (MB)")};
    if (!run.receivingWaits.empty())
        nodeColumns << PageText::tr("link busy");
    return (!supports(run.scenario(), Capability::Epochs)
                   ? std::string()
                   : table(PageText::tr("Epochs"),
                         {PageText::tr("epoch"), PageText::tr("seconds"),
                             PageText::tr("training loss"),
                             isRegression(run.scenario()) ? PageText::tr("test loss")
                                                          : PageText::tr("test accuracy")},
                         epochs))
        + table(PageText::tr("Time per node (s)"), nodeColumns, nodes);
}

std::string pageKeys() {
    const std::pair<QString, QString> keys[]{{PageText::tr("Space"), PageText::tr("Play or pause")},
        {PageText::tr("← → PgUp PgDown"), PageText::tr("Previous or next hop")},
        {PageText::tr("Shift + ← →"), PageText::tr("Previous or next step")},
        {PageText::tr("Ctrl + ← →"), PageText::tr("Previous or next epoch")},
        {PageText::tr("Home, End"), PageText::tr("Go to the start or end of the run")},
        {QStringLiteral("↑ ↓"), PageText::tr("Previous or next row of the timeline")},
        {QStringLiteral("R"), PageText::tr("Repeat the current step")},
        {QStringLiteral("V"), PageText::tr("Network or values")},
        {QStringLiteral("M"), PageText::tr("Go to the next bookmark")},
        {QStringLiteral("1 2 3 4"), PageText::tr("Speed")}};
    std::string rows;
    for (const auto& [key, meaning] : keys)
        rows += factRow(key, escaped(meaning));
    return rows;
}

} // namespace ringside
