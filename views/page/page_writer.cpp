// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/page/page_writer.h"

#include "engine/answer/run_answer.h"
#include "engine/answer/run_baseline.h"
#include "engine/base/export_file.h"
#include "engine/compare/compared_run.h"
#include "engine/scenario/code/python_code.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/setup/result_names.h"
#include "engine/words/catalog_words.h"
#include "views/page/page_facts.h"
#include "views/page/page_form.h"
#include "views/page/page_still.h"
#include "views/portable/page/page_data.h"
#include "views/portable/page/page_packing.h"
#include "views/portable/page/page_text.h"

namespace ringside {

namespace {

std::string momentsMarkup(const PageRequest& request) {
    std::string items;
    for (const PageMoment& moment : request.moments)
        items += "<li><a href=\"#round=" + std::to_string(moment.round + 1)
            + "&amp;t=" + QByteArray::number(moment.milliseconds, 'g', 8).toStdString() + "\">"
            + escaped(
                moment.text.isEmpty() ? PageText::tr("Step %1").arg(moment.round + 1) : moment.text)
            + "</a></li>";
    return items.empty() ? items
                         : "<nav aria-label=\"" + escaped(PageText::tr("Bookmarks"))
            + "\"><ol id=\"moments\">" + items + "</ol></nav>";
}

std::string authorMarkup(const PageRequest& request) {
    const std::string note = request.note.trimmed().isEmpty()
        ? std::string()
        : "<p class=\"note\">" + escaped(request.note.trimmed()) + "</p>";
    const std::string all = note + momentsMarkup(request);
    return all.empty() ? all : "<section class=\"card author\">" + all + "</section>";
}

/// The source as text, with the line numbers that the cards name.
std::string codeMarkup(const Scenario& scenario) {
    if (!scenario.python)
        return {};
    std::string lines;
    int number = 0;
    for (const QString& line :
        QString::fromStdString(withUnixLineEnds(scenario.python->source)).split(u'\n'))
        lines += escaped(QString::number(++number).rightJustified(4) + u' ' + u' ' + line) + '\n';
    return "<details open><summary>" + escaped(architectureName(scenario))
        + "</summary><pre tabindex=\"0\">" + lines + "</pre></details>";
}

QString nameOf(const PageRun& run) {
    return run.name.isEmpty() ? architectureName(run.scenario()) : run.name;
}

QString titleOf(const PageRequest& request, const std::vector<PageRun>& runs) {
    if (!request.title.trimmed().isEmpty())
        return request.title.simplified();
    QStringList names;
    for (const PageRun& run : runs)
        names << nameOf(run);
    return names.join(PageText::tr(" and "));
}

std::string scenarioTextOf(const PageRun& run) {
    return scenarioToText(pageScenario(run), extrasOfRun(readComparison(run.file), run.scenario()));
}

/// What the page tells of one run, after that of the runs before it.
void addRun(PageValues& values, const PageRun& run, std::size_t kept, const PageRequest& request) {
    const bool alone = request.runs.size() == 1, titled = !request.title.isEmpty();
    const std::string name = escaped(nameOf(run)), scenario = scenarioTextOf(run);
    const std::string heading = alone ? "" : "<h3>" + name + "</h3>";
    const std::string setup = escaped(pageSetup(run, request));
    values["setup"] += "<p class=\"setup\">"
        + ((alone && !titled) || setup.contains(name) ? "" : name + " · ") + setup + "</p>";
    values["facts"] += heading + "<dl>" + pageFacts(run, kept) + "</dl>";
    values["code"] += codeMarkup(run.scenario());
    values["tables"]
        += heading + R"(<div class="tables" tabindex="0">)" + pageTables(run) + "</div>";
    values["scenarios"] += "<script type=\"application/json\" class=\"ringside-scenario\">"
        + inBlock(scenario) + "</script>\n";
}

std::vector<PageRun> readRuns(const PageRequest& request) {
    std::vector<PageRun> runs;
    std::vector<Scenario> scenarios;
    for (const std::string& file : request.runs) {
        runs.push_back(readPageRun(file, [&] { return request.goesOn(0); }));
        if (runs.back().empty())
            throw FileError(phrase("%1 has no complete step to show.", {file}));
        scenarios.push_back(runs.back().scenario());
    }
    const auto kindOf = [](const Scenario& scenario) { return scenario.architecture.kind; };
    const QStringList names = nameResults(scenarios, {.style = NameStyle::Brief}).names;
    if (std::ranges::any_of(scenarios, [&](const Scenario& one) {
            return std::ranges::count(scenarios, kindOf(one), kindOf) > 1;
        }))
        for (std::size_t index = 0; index < runs.size(); ++index)
            runs[index].name = names.value(static_cast<qsizetype>(index));
    for (std::size_t index = 0; index < runs.size(); ++index)
        runs[index].annotator.setContext(scenarios[index],
            runs.size() == 1 ? sceneContextOf(readBaseline(runs[index].file))
                             : sideBySideContext(scenarios, index));
    return runs;
}

/// All that is made of the runs' rows: the longest part of the work.
void addRuns(PageValues& values, const PagePhrases& phrases, const PageRequest& request,
    const std::vector<PageRun>& runs) {
    const auto count = double(runs.size());
    PageContent content(phrases);
    for (std::size_t i = 0; i < runs.size(); ++i) {
        const PageData one = pageData(runs[i], request, 1 / count,
            [&](double done) { return request.goesOn((double(i) + done) / count); });
        content.add(one.json, i);
        addRun(values, runs[i], one.rounds, request);
    }
    values["data"] = packedText(content.json());
}

/// Of several runs, the first is the baseline of the others, and the last has the headline.
void addAnswers(PageValues& values, const PageRequest& request, std::vector<PageRun>& runs) {
    const auto keepGoing = [&request] { return request.goesOn(0); };
    const auto requireGoing = [&keepGoing] {
        if (!keepGoing())
            throw PageStopped();
    };
    const auto estimate = [&, direct = directAnswerEstimator()](const ModelInput& input) {
        requireGoing();
        return direct(input);
    };
    std::optional<ComparedRun> first;
    std::string others;
    for (PageRun& run : runs) {
        ComparedRun results = readComparedRun(run.file, requireGoing);
        if (runs.size() > 1)
            results.comparison = {};
        SetupAnswer answer = runAnswer(results, first ? &*first : nullptr, estimate);
        answer.price = priceWithoutTraining(results, answer);
        const QString name = runs.size() == 1 ? QString() : nameOf(run);
        if (&run == &runs.back()) {
            values["answer"] = pageAnswer(run, answer, name) + others;
        } else {
            others += "<p><b>" + escaped(name) + ":</b> " + escaped(pageSentence(run, answer))
                + "</p>";
            answer.baseline.reset(); // only the last run has a panel
        }
        run.result = pageResult(run, answer, keepGoing);
        run.annotator.setContext(run.scenario(), run.result->contextFrom(run.annotator.context()));
        if (!first)
            first = std::move(results);
    }
}

void addFrame(PageValues& values, const PageRequest& request, const std::vector<PageRun>& runs) {
    const PageRun& first = runs.front();
    values["title"] = escaped(titleOf(request, runs));
    values["author"] = authorMarkup(request);
    QStringList kinds;
    for (const PageRun& run : runs)
        kinds << pageKind(run);
    if (kinds.count(kinds.first()) == kinds.size())
        kinds = kinds.first(1);
    values["kind"] = escaped(kinds.join(QStringLiteral(", ")));
    values["still"] = pageStill(first);
    values["scenario-text"] = escaped(QString::fromStdString(scenarioTextOf(first)));
    values["key-list"] = pageKeys();
}

} // namespace

std::string pageText(const PageRequest& request) {
    std::vector<PageRun> runs = readRuns(request);
    const PagePhrases phrases = pagePhrases();
    PageForm form{"page.html", {}, {"epochs_chart.js", "chart_tabs.js", "run_page.js"}, {}};
    for (const PageRun& run : runs)
        form.hues.push_back(run.scenario().architecture.kind);
    PageValues values;
    addAnswers(values, request, runs);
    addRuns(values, phrases, request, runs);
    addFrame(values, request, runs);
    return finishedPage(form, phrases, std::move(values));
}

void writePage(const PageRequest& request, const std::string& path) {
    writeFile(path, pageText(request));
}

} // namespace ringside
