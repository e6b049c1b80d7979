// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/exports.h"

#include "views/charts/chart_column.h"
#include "views/charts/run_figures.h"
#include "views/compare/compare_page.h"
#include "views/export/data_export_form.h"
#include "views/export/video_export_form.h"
#include "views/page/page_export_form.h"
#include "views/portable/moment/contribution_rows.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/words/catalog_words.h"
#include "views/widgets/background.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QMainWindow>
#include <QMenu>

#include <functional>

namespace ringside {

Exports::Exports(Workbench& bench, ChartColumn* charts, const ContributionRows& contributions)
    : FigureExporter(bench.window)
    , m_bench(bench)
    , m_charts(charts)
    , m_contributions(contributions) {
    QAction* chart
        = bench.menus.file->addAction(tr("E&xport..."), this, [this] { open(ExportKind::Chart); });
    chart->setShortcut(Qt::CTRL | Qt::Key_E);
    chart->setIconText(tr("Export"));
    chart->setToolTip(tr("Export a chart, data, a video or a web page"));
    bench.tabs->addRailButton(chart);
    bench.menus.unlisted->addAction(tr("Video export"), this, [this] { open(ExportKind::Video); })
        ->setShortcut(Qt::CTRL | Qt::SHIFT | Qt::Key_E);
    connect(charts, &ChartColumn::exportWanted, this,
        [this](ChartKind kind, const Figure& figure) { exportChart(runChart(kind, figure)); });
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
    const Session& session = m_bench.session;
    FigureRecipe recipe;
    recipe.chart = kind;
    recipe.choice = m_charts->choice();
    if (!recipe.choice.architectures) // those on screen, whatever is run later
        recipe.choice.architectures = relevantArchitectures(session.scenario());
    return {figure, recipe, session.store().empty() ? QString() : session.recordPath()};
}

void Exports::collectCharts() {
    m_offered.clear();
    const auto offer = [this](const ChartPanel& panel, const ExportableChart& chart) {
        const bool focused = panel.isAncestorOf(m_bench.window->focusWidget());
        if (!chart.figure.isEmpty())
            m_offered.insert(focused ? m_offered.begin() : m_offered.end(), chart);
    };
    if (m_bench.tabs->current() == Tab::Run) {
        for (const ChartInfo& info : charts())
            if (const ChartPanel* panel = m_charts->panel(info.kind))
                offer(*panel, runChart(info.kind, m_charts->upToDate(info.kind).whole()));
        return collectPanels();
    }
    for (const ChartPanel* panel : m_bench.window->findChildren<ChartPanel*>())
        if (panel->isVisible())
            offer(*panel, {panel->whole()});
    if (const auto* page = m_bench.window->findChild<ComparePage*>(); page && page->isVisible())
        if (const Figure timelines = page->timelineFigure(); !timelines.isEmpty())
            m_offered.push_back({timelines});
}

/// The timeline and the contributions, up to the step on screen.
void Exports::collectPanels() {
    const Session& session = m_bench.session;
    if (m_bench.navigator->rounds() == 0)
        return;
    const auto add = [&](const std::function<Figure(const ChartData&, StepRange)>& make, Step count,
                         StepRange limits) {
        const auto forSteps = [this, make](StepRange steps) {
            const RunStore& store = m_bench.session.store();
            return make({store.scenario(), store, m_bench.measurements}, steps);
        };
        const StepRange steps = stepsEndingAt(m_bench.player->slice().round.step, count, limits);
        if (Figure figure = forSteps(steps); !figure.isEmpty())
            m_offered.push_back({.figure = std::move(figure),
                .forSteps = forSteps,
                .steps = steps,
                .limits = limits});
    };
    add(timelineFigure, usualTimelineSteps, timelineSteps(session.store()));
    add([this](const ChartData& run,
            StepRange rounds) { return contributionFigure(run, m_contributions, rounds); },
        usualContributionRounds, {0, m_contributions.rounds() - 1});
}

/// Non-modal, so that the playback position can be moved between bookmarks.
void Exports::showDialog(ExportKind kind) {
    if (!m_dialog || m_dialog->isHidden()) {
        auto* dialog = new ExportDialog(std::bind_front(&Exports::whyUnavailable, this),
            std::bind_front(&Exports::createForm, this), m_bench.window);
        dialog->setAttribute(Qt::WA_DeleteOnClose);
        connect(&m_bench.session, &Session::runReplaced, dialog, [dialog] {
            dialog->discard({ExportKind::Data, ExportKind::Video, ExportKind::Page});
            dialog->refresh();
        });
        connect(&m_bench.session, &Session::stateChanged, dialog, [this, dialog] {
            if (finishedRunFile() != m_dataRunFile)
                dialog->discard({ExportKind::Data});
            dialog->refresh();
        });
        m_dialog = dialog;
    }
    m_dialog->discard({ExportKind::Chart, ExportKind::Data, ExportKind::Video});
    m_dialog->select(kind);
    m_dialog->show();
    m_dialog->activateWindow();
}

QString Exports::finishedRunFile() const {
    const Session& session = m_bench.session;
    return session.state() == SessionState::Idle && !session.store().empty() ? session.recordPath()
                                                                             : QString();
}

QString Exports::whyUnavailable(ExportKind kind) const {
    if (kind == ExportKind::Chart && m_offered.empty())
        return tr("This tab shows no chart with data.");
    if (kind == ExportKind::Video && !m_bench.player->hasSlice())
        return tr("No steps to export yet. Start or open a run first.");
    if (kind == ExportKind::Page
        && (finishedRunFile().isEmpty() || m_bench.session.store().rounds().empty()))
        return tr("This export needs a finished run. Finish or open one first.");
    return {};
}

ExportForm* Exports::createForm(ExportKind kind, WritingBox& box) {
    if (kind == ExportKind::Data) {
        m_dataRunFile = finishedRunFile();
        const auto* page = m_bench.window->findChild<ComparePage*>();
        return new DataExportForm(box,
            page && page->isVisible() ? page->exportItems() : std::vector<ExportItem>(), m_offered,
            m_dataRunFile, m_bench.paths.coordinator);
    }
    if (kind == ExportKind::Video)
        return new VideoExportForm(box, m_bench.session.store(), m_bench.session.recordPath(),
            m_bench.player->slice().round.step, m_bench.player->speed(),
            m_bench.appearance.theme().dark);
    return kind == ExportKind::Chart ? createChartForm(box) : createPageForm(box);
}

ExportForm* Exports::createChartForm(WritingBox& box) {
    QString error;
    FigureStyle style
        = styleFromJson(QJsonDocument::fromJson(m_bench.settings.figureStyle()).object(), &error);
    style.title.clear(); // these belong to one figure
    style.caption.clear();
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
    const LensPlayer& player = *m_bench.player;
    auto* form = new PageExportForm(box, finishedRunFile(), [&player]() -> PageMoment {
        if (!player.hasSlice())
            return {0, 0, roundText(0)};
        const RoundRow& round = player.slice().round;
        return {round.step, (player.moment() - round.begin).seconds() * 1e3, player.place()};
    });
    const Scenario& scenario = m_bench.session.store().scenario();
    const QString title = architectureName(scenario);
    form->setPreview(title, {});
    if (!player.hasSlice())
        return form;
    const auto render = [scenario, slice = player.slice(), file = finishedRunFile().toStdString(),
                            dark = m_bench.appearance.theme().dark] {
        try {
            return previewFrame(scenario, slice, readAnnotator(file), dark)
                .scaledToWidth(520, Qt::SmoothTransformation);
        } catch (const std::exception&) {
            return QImage(); // saving reports the error
        }
    };
    inBackground(
        form, render, [form, title](const QImage& frame) { form->setPreview(title, frame); });
    return form;
}

} // namespace ringside
