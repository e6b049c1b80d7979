// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/exports.h"

#include "engine/words/catalog_words.h"
#include "views/charts/chart_column.h"
#include "views/charts/run_figures.h"
#include "views/charts/tried_figure.h"
#include "views/export/data_export_form.h"
#include "views/export/video_export_form.h"
#include "views/figure/log_axis.h"
#include "views/page/page_export_form.h"
#include "views/portable/moment/contribution_rows.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/page/page_text.h"
#include "views/stage/picture_switch.h"
#include "views/widgets/background.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QMainWindow>
#include <QMenu>
#include <QTimer>

#include <functional>

namespace ringside {

namespace {

PageMoment bookmarkOf(const DisplayedRun& run) {
    const auto index = run.step ? run.store->indexOf(*run.step) : std::nullopt;
    if (!index)
        return {0, 0, roundText(0)};
    const RoundRow round = run.store->shown(*index);
    const Time moment = std::clamp(run.moment, round.begin, std::max(round.begin, round.end));
    return {round.step, (moment - round.begin).seconds() * 1e3, roundText(round.step)};
}

QStringList recordPaths(const std::vector<DisplayedRun>& runs) {
    QStringList paths;
    std::ranges::transform(runs, std::back_inserter(paths), &DisplayedRun::recordPath);
    return paths;
}

} // namespace

Exports::Exports(Workbench& bench, ChartColumn* charts)
    : FigureExporter(bench.window)
    , m_bench(bench)
    , m_charts(charts) {
    QAction* chart
        = bench.menus.file->addAction(tr("E&xport..."), this, [this] { open(ExportKind::Chart); });
    chart->setObjectName(QStringLiteral("export"));
    chart->setShortcut(Qt::CTRL | Qt::Key_E);
    chart->setIconText(tr("Export"));
    chart->setToolTip(tr("Export a chart, data, a video, slides or a web page"));
    bench.tabs->addRailButton(chart);
    connect(&bench.session, &Session::runReplaced, this, [this] {
        if (m_dialog && m_tab == Tab::WhatIf) {
            m_ofWhatIf = m_offered;
            m_tab = Tab::Run;
        }
    });
    bench.menus.unlisted->addAction(tr("Video export"), this, [this] { open(ExportKind::Video); })
        ->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_E);
    connect(charts, &ChartColumn::exportWanted, this,
        [this](ChartKind kind, const Figure& figure) { exportChart(runChart(kind, figure)); });
    connect(charts, &ChartColumn::dataChanged, this, [this] { m_hasNewData = true; });
}

void Exports::open(ExportKind kind) {
    collectCharts();
    showDialog(kind);
}

void Exports::exportFigure(const Figure& figure) {
    exportChart({figure});
}

void Exports::exportChart(const ExportableChart& chart) {
    collectCharts();
    std::erase_if(m_offered,
        [&chart](const auto& other) { return other.figure.title == chart.figure.title; });
    m_offered.insert(m_offered.begin(), chart);
    showDialog(ExportKind::Chart);
}

ExportableChart Exports::runChart(ChartKind kind, const Figure& figure) const {
    if (kind == ChartKind::Tried) // no run file could repeat it
        return {withTriedStamps(figure)};
    if (!figure.source.contains(QStringLiteral("chart"))) // nor a chart of several setups
        return {figure};
    FigureRecipe recipe;
    recipe.chart = kind;
    if (kind == ChartKind::EpochTime && needsLogY(figure)) // as on screen
        recipe.style.overrides.y.scale = AxisScale::Logarithmic;
    recipe.choice = m_charts->choice();
    if (kind != ChartKind::EpochTime)
        recipe.choice.requests = {};
    return {figure, recipe, m_bench.shownRun().recordPath};
}

void Exports::collectCharts() {
    m_offered.clear();
    m_hasNewData = false;
    const Tab tab = m_bench.tabs->current();
    for (const ChartInfo& info : tab == Tab::Run ? allCharts() : std::span<const ChartInfo>())
        if (m_charts->panel(info.kind)
            || (info.scope == ChartScope::OneStep
                && info.isWorthOffering(m_bench.session.scenario())))
            m_offered.insert(info.kind == m_charts->current() ? m_offered.begin() : m_offered.end(),
                runChart(info.kind, m_charts->figure(info.kind)));
    if (const auto own = m_bench.figureProviders.find(tab); own != m_bench.figureProviders.end())
        for (const Figure& figure : own->second()) {
            // A title identifies a chart in the forms. Visible charts come first.
            const auto hasTitle
                = [&figure](const auto& other) { return other.figure.title == figure.title; };
            if (!figure.isEmpty() && std::ranges::none_of(m_offered, hasTitle))
                m_offered.push_back({figure});
        }
    std::erase_if(m_offered, [](const ExportableChart& chart) { return chart.figure.isEmpty(); });
    collectPanels();
}

/// The timeline of the tab's runs and the contributions of its one run, up to the step on screen.
void Exports::collectPanels() {
    const std::vector<DisplayedRun> runs = m_bench.displayed();
    if (runs.empty() || !std::ranges::all_of(runs, &DisplayedRun::hasSteps))
        return;
    const auto add = [&](const std::function<Figure(const ChartData&, StepRange)>& make, Step last,
                         Step count, StepRange limits) {
        const auto forSteps = [this, make, files = recordPaths(runs)](StepRange steps) {
            const std::vector<DisplayedRun> now = m_bench.displayed(); // a lane may have gone
            if (recordPaths(now) != files)
                return Figure();
            ChartData data{now.front().store->scenario(), *now.front().store, m_bench.measurements};
            for (const DisplayedRun& run : std::span(now).first(now.size() > 1 ? now.size() : 0))
                data.runs.push_back({.store = run.store,
                    .path = run.recordPath.toStdString(),
                    .name = run.name,
                    .origin = run.origin.seconds()});
            return make(data, steps);
        };
        const StepRange steps = stepsEndingAt(last, count, limits);
        if (Figure figure = forSteps(steps); !figure.isEmpty())
            m_offered.push_back({.figure = std::move(figure),
                .forSteps = forSteps,
                .steps = steps,
                .limits = limits});
    };
    constexpr Step maxSteps = 500;
    const DisplayedRun& run = runs.front();
    const Step now = run.step.value_or(run.lastStep);
    const StepRange shown
        = run.timelineSteps.value_or(StepRange{now - usualTimelineSteps + 1, now});
    add(timelineFigure, shown.last, std::min(shown.count(), maxSteps), timelineSteps(*run.store));
    if (!run.contributions)
        return;
    add([rows = run.contributions](const ChartData& data,
            StepRange rounds) { return contributionFigure(data, *rows, rounds); },
        now, usualContributionRounds, {0, run.contributions->rounds() - 1});
    if (m_bench.tabs->current() == Tab::Lessons && !m_offered.empty()) // it is the only panel there
        std::swap(m_offered.front(), m_offered.back());
}

/// Charts change or appear when a run has finished or has been read, and with later results.
void Exports::updateCharts() {
    std::vector<ExportableChart> before = std::exchange(m_offered, {});
    collectCharts();
    const std::vector<ExportableChart> current = std::exchange(m_offered, std::move(before));
    for (const ExportableChart& chart : current)
        mergeChart(m_offered, chart);
}

/// Non-modal, so that the playback position can be moved between bookmarks.
void Exports::showDialog(ExportKind kind) {
    if (!m_dialog || m_dialog->isHidden()) {
        m_dialog = new ExportDialog(std::bind_front(&Exports::whyUnavailable, this),
            std::bind_front(&Exports::createForm, this), m_bench.window);
        m_dialog->setAttribute(Qt::WA_DeleteOnClose);
        // Lanes and lessons replace their runs without telling the window.
        constexpr int followMs = 200;
        auto* timer = new QTimer(m_dialog);
        connect(timer, &QTimer::timeout, this, &Exports::followDisplay);
        timer->start(followMs);
    }
    m_ofWhatIf.clear();
    const std::vector<ExportableChart> offered = m_offered;
    followDisplay();
    m_offered = offered;
    m_dialog->discard({ExportKind::Chart, ExportKind::Data, ExportKind::Video, ExportKind::Slides});
    m_dialog->select(kind);
    m_dialog->show();
    m_dialog->activateWindow();
}

/// Gives the forms the runs on screen. What the user has entered stays until the tab changes.
void Exports::followDisplay() {
    if (!m_dialog || m_dialog->isChoosingFile()) // the file gets what the preview showed
        return;
    QStringList runs, finishedFiles;
    QString answer;
    for (const DisplayedRun& run : m_bench.displayed()) {
        if (run.hasSteps())
            runs << run.recordPath + u'\n' + run.name;
        finishedFiles << run.file;
        if (run.answer)
            answer = run.answer->headline() + run.answer->price.text
                + QString::number(int(run.answer->price.learning != nullptr));
    }
    const bool otherTab = std::exchange(m_tab, m_bench.tabs->current()) != m_bench.tabs->current();
    const bool otherRuns = std::exchange(m_runs, runs) != runs || otherTab;
    const bool otherFiles = std::exchange(m_finishedFiles, finishedFiles) != finishedFiles;
    // The time of a run in progress may change with every step.
    const bool otherAnswer
        = !m_bench.session.isGrowing() && std::exchange(m_answer, answer) != answer;
    // A chart that changed with every step of a run could not be edited.
    const bool otherData = m_hasNewData && m_tab == Tab::Run
        && (!m_bench.session.isGrowing() || m_bench.session.paused());
    if (!otherRuns && !otherFiles && !otherData && !otherAnswer)
        return;
    using enum ExportKind;
    if (otherTab) {
        m_dialog->discard({Chart, Data, Video, Slides, Page});
        m_ofWhatIf.clear();
    }
    otherRuns ? collectCharts() : updateCharts();
    for (const ExportableChart& chart : m_ofWhatIf)
        mergeChart(m_offered, chart);
    if (auto* form = qobject_cast<ChartExportForm*>(m_dialog->form(Chart)))
        form->setCharts(m_offered);
    if (auto* form = qobject_cast<DataExportForm*>(m_dialog->form(Data)))
        fill(form);
    for (const ExportKind kind : {Video, Slides})
        if (auto* form = qobject_cast<VideoExportForm*>(m_dialog->form(kind));
            form && (otherRuns || otherFiles || otherAnswer))
            form->setRuns(m_bench.displayed());
    if (otherRuns || otherFiles) {
        if (auto* form = qobject_cast<PageExportForm*>(m_dialog->form(Page)))
            fill(form);
    }
    if (m_dialog->isVisible())
        m_dialog->refresh();
}

QString Exports::whyNoRuns(bool needsFinished) const {
    const std::vector<DisplayedRun> runs = m_bench.displayed();
    if (runs.empty())
        return tr("No run is on screen. Start or open one first.");
    for (const DisplayedRun& run : runs) {
        if (run.recordPath.isEmpty() || (!needsFinished && !run.hasSteps()))
            return tr("This run has no complete step: %1.").arg(run.name);
        if (needsFinished && run.file.isEmpty())
            return tr("This export needs a finished run. Stop this one or let it finish: %1.")
                .arg(run.name);
    }
    return {};
}

QString Exports::whyUnavailable(ExportKind kind) const {
    if (kind == ExportKind::Chart)
        return m_offered.empty() ? tr("No chart on screen can be exported.") : QString();
    if (kind == ExportKind::Data) // its form has the charts' data too
        return {};
    const QString reason = whyNoRuns(false);
    return reason.isEmpty() && kind == ExportKind::Page ? whyNoRuns(true) : reason;
}

ExportForm* Exports::createForm(ExportKind kind, WritingBox& box) {
    if (kind == ExportKind::Chart)
        return createChartForm(box);
    if (kind == ExportKind::Page)
        return createPageForm(box);
    if (kind == ExportKind::Data) {
        auto* form = new DataExportForm(box, m_bench.paths.coordinator);
        fill(form);
        return form;
    }
    return new VideoExportForm(box, m_bench.displayed(),
        {.speed = m_bench.tabs->current() == Tab::Run ? m_bench.player->speed() : 1,
            .dark = m_bench.appearance.theme().dark,
            .stopsOnly = kind == ExportKind::Slides,
            .presented = true,
            .picture = PictureChoice::instance().picture()});
}

ExportForm* Exports::createChartForm(WritingBox& box) {
    QString error;
    FigureStyle style
        = styleFromJson(QJsonDocument::fromJson(m_bench.settings.figureStyle()).object(), &error);
    style.title.clear(); // these belong to one figure
    style.caption.clear();
    style.names.clear();
    style.curves.clear();
    style.overrides = {};
    style.titled = style.millimetres == sizeFromText(QStringLiteral("slide"));
    style.stamped = false;
    if (!error.isEmpty() || m_bench.settings.figureStyle().isEmpty())
        style = withPreset(QStringLiteral("85mm"));
    auto* form = new ChartExportForm(box, m_offered, style);
    connect(form, &ChartExportForm::styleUsed, this, [this](const FigureStyle& used) {
        m_bench.settings.figureStyle
            = QJsonDocument(styleToJson(used)).toJson(QJsonDocument::Compact);
    });
    return form;
}

ExportForm* Exports::createPageForm(WritingBox& box) {
    auto* form = new PageExportForm(box, {}, [this] {
        const std::vector<DisplayedRun> now = m_bench.displayed();
        PageMoment moment = bookmarkOf(now.empty() ? DisplayedRun() : now.front());
        if (m_bench.tabs->current() == Tab::Run && m_bench.player->hasSlice())
            moment.text = m_bench.player->place();
        return moment;
    });
    fill(form);
    return form;
}

void Exports::fill(DataExportForm* form) const {
    form->setContents(m_bench.tabs->current() == Tab::Compare ? m_bench.comparisonExports()
                                                              : std::vector<ExportItem>(),
        m_offered, m_bench.displayed(), whyNoRuns(true));
}

void Exports::fill(PageExportForm* form) const {
    const std::vector<DisplayedRun> runs = m_bench.displayed();
    QStringList files, names;
    for (const DisplayedRun& run : runs) {
        files << run.file;
        names << architectureName(run.scenario);
    }
    form->setRunFiles(files);
    const QString title = names.join(PageText::tr(" and "));
    form->setPreview(title, {});
    const auto render = [animated = animatedRuns(runs), step = runs.front().step.value_or(0),
                            dark = m_bench.appearance.theme().dark] {
        const QImage frame = previewFrame(animated, step, dark);
        return frame.isNull() ? frame : frame.scaledToWidth(440, Qt::SmoothTransformation);
    };
    inBackground(
        form, render, [form, title](const QImage& frame) { form->setPreview(title, frame); });
}

} // namespace ringside
