// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/menus.h"

#include "engine/base/export_file.h"
#include "engine/base/input_guard.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/setup/example_topics.h"
#include "engine/setup/scenario_field.h"
#include "engine/sweep/paper_sweeps.h"
#include "engine/words/catalog_words.h"
#include "engine/words/error_text.h"
#include "views/help/glossary_window.h"
#include "views/help/help_dialogs.h"
#include "views/help/help_seeker.h"
#include "views/help/manual_window.h"
#include "views/machines/machines_window.h"
#include "views/setup/setup_bar.h"
#include "views/setup/setup_panel.h"
#include "views/sweep/sweep_words.h"
#include "views/widgets/background.h"
#include "views/widgets/save_dialog.h"
#include "views/window/command_palette.h"
#include "views/window/compare_tab.h"
#include "views/window/file_opener.h"
#include "views/window/focus_order.h"
#include "views/window/settings_dialog.h"

#include <QApplication>
#include <QFileDialog>
#include <QFileInfo>
#include <QMainWindow>
#include <QMenu>
#include <QMenuBar>

#include <algorithm>
#include <limits>
#include <utility>

namespace ringside {

namespace {

template <typename Page>
Page& openInDrawer(Drawer& drawer, int width) {
    auto* page = drawer.findChild<Page*>();
    if (!page) {
        page = new Page;
        drawer.addPage(page, width);
    }
    drawer.open(page);
    return *page;
}

} // namespace

FileMenu::FileMenu(Workbench& bench, FileOpener* opener)
    : QObject(bench.window)
    , m_bench(bench)
    , m_opener(opener) {
    QMenu* menu = bench.menus.file;
    menu->addAction(tr("&Open..."), this, &FileMenu::choose)->setShortcut(QKeySequence::Open);
    m_recent = menu->addMenu(tr("Open &recent"));
    m_recent->setToolTipsVisible(true);
    addExamples();
    menu->addSeparator();
    menu->addAction(tr("&Save scenario as..."), this, &FileMenu::save)
        ->setShortcut(QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_S)); // SaveAs has none everywhere
    fillRecent();
    const Session& session = bench.session;
    connect(m_recent, &QMenu::aboutToShow, this, &FileMenu::greyMissing);
    connect(&session, &Session::fileOpened, this, &FileMenu::remember);
    connect(opener, &FileOpener::imported, this, &FileMenu::remember);
    connect(&session, &Session::fieldLeftOut, this, [this](const QString& field) {
        m_bench.say({field == u"model.layers"
                ? tr("The first and last layer were adjusted to the inputs and classes of the "
                     "table.")
                : tr("The field %1 is obsolete and was ignored.").arg(field)});
    });
    connect(
        &session, &Session::openFailed, this, [this](const QString& path, const QString& sentence) {
            m_bench.say({tr("Cannot open %1: %2").arg(path, sentence), true});
        });
}

void FileMenu::addExamples() {
    QMenu* examples = m_bench.menus.file->addMenu(tr("&Examples"));
    for (const ExampleTopic& topic : exampleTopics()) {
        QMenu* menu = examples->addMenu(topic.title);
        menu->setToolTipsVisible(true);
        for (const std::string_view name : topic.scenarios) {
            const BuiltInScenario& built
                = *std::ranges::find(builtInScenarios(), name, &BuiltInScenario::name);
            const Scenario scenario = scenarioFromJson(built.text);
            const QString title = titleText(built);
            menu->addAction(title, this,
                    [this, scenario, title] { m_bench.setup.loadExample(scenario, title); })
                ->setToolTip(notesText(scenario));
        }
    }
    QMenu* papers = examples->actions().constLast()->menu();
    papers->addSeparator();
    for (const BuiltInSweep& sweep : paperSweeps())
        papers->addAction(questionText(std::string(sweep.name)), this, [this, name = sweep.name] {
            m_bench.window->findChild<CompareTab*>()->runBuiltInSweep(name);
        });
}

void FileMenu::remember(const QString& path) {
    m_bench.settings.addRecentFile(path);
    fillRecent();
}

void FileMenu::fillRecent() {
    m_recent->clear();
    const QStringList files = m_bench.settings.recentFiles();
    for (const QString& path : files) {
        QAction* action
            = m_recent->addAction(QFileInfo(path).fileName().replace(u'&', QStringLiteral("&&")),
                this, [this, path] { m_opener->open({path}); });
        action->setToolTip(path);
        action->setStatusTip(path);
    }
    m_recent->addSeparator();
    m_recent->addAction(tr("Clear the list"), this, [this] {
        m_bench.settings.clearRecentFiles();
        fillRecent();
    });
    m_recent->setEnabled(!files.isEmpty());
}

/// On another thread: a folder that is no longer reachable may take long to say so.
void FileMenu::greyMissing() {
    const auto findMissing = [files = m_bench.settings.recentFiles()] {
        QStringList missing;
        for (const QString& path : files)
            if (!QFileInfo::exists(path))
                missing << path;
        return missing;
    };
    inBackground(this, findMissing, [this](const QStringList& missing) {
        for (QAction* action : m_recent->actions())
            if (missing.contains(action->toolTip()))
                action->setEnabled(false);
    });
}

void FileMenu::choose() {
    auto* dialog = new QFileDialog(m_bench.window, tr("Open a file"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFiles);
    dialog->setNameFilters({tr("Supported files (*.ringside *.measurement *.json *.csv *.html *.py "
                               "*.gz *.txt *.log *.out)"),
        tr("Python files (*.py)"),
        tr("Profiler traces and benchmarks (*.json *.gz *.txt *.log *.out)"),
        tr("Tables (*.csv *.tsv *.tab *.txt *.data *.dat *.arff *.gz)"), tr("All files (*)")});
    connect(dialog, &QFileDialog::filesSelected, m_opener, &FileOpener::open);
    dialog->open();
}

void FileMenu::save() {
    askWhereToSave(m_bench.window, tr("Save the scenario"), {tr("Scenarios (*.json)")}, {},
        [this](const QString& path) { write(path); });
}

void FileMenu::write(const QString& path) {
    const auto write = [path = path.toStdString(), scenario = m_bench.session.scenario(),
                           setup = m_bench.setup.current()] {
        allowDocumentUpdate(path);
        return failureToWrite(path, scenarioToText(scenario, extrasOf(setup)) + '\n');
    };
    inBackground(this, write, [this, path](const Phrase& failure) {
        const QString topic = QStringLiteral("save-scenario");
        if (!failure.empty())
            return m_bench.say(
                {.text = tr("The scenario was not saved: %1").arg(errorText(failure)),
                    .fault = true,
                    .topic = topic});
        m_bench.notice->withdraw(topic);
        m_bench.setup.undoStack().setClean();
        remember(path);
    });
}

EditMenu::EditMenu(Workbench& bench, SetupPanel* setup, SetupBar* bar)
    : QObject(bench.window)
    , m_bench(bench)
    , m_setup(setup)
    , m_bar(bar) {
    addUndo();
    QMenu* menu = bench.menus.edit;
    menu->addSeparator();
    menu->addAction(tr("Go to the setup &bar"), this,
            [this] {
                if (!m_bar->isVisible())
                    m_bench.tabs->select(Tab::Run);
                focusFirstControl(m_bar);
            })
        ->setShortcut(QKeySequence(Qt::CTRL | Qt::Key_B));
    menu->addAction(tr("&Find a setting"), this, [this] { findSetting(); })
        ->setShortcut(QKeySequence::Find);
    menu->addSeparator();
    menu->addAction(tr("&Settings..."), this, &EditMenu::showSettings)
        ->setShortcut(QKeySequence(Qt::CTRL | Qt::Key_Comma));
    SetupEdits& edits = bench.setup;
    const auto showPanel
        = [this, &edits] { m_setup->setScenario(edits.shown(), m_bench.measurements); };
    const auto showBar = [this, &edits] { m_bar->setScenario(edits.shown(), edits.request()); };
    const auto show = [showPanel, showBar] {
        showPanel();
        showBar();
    };
    connect(&bench.session, &Session::scenarioChanged, this, show);
    connect(&bench.measurements, &Measurements::changed, this, showPanel);
    connect(&edits, &SetupEdits::changed, this, [this, show, showBar] {
        m_bench.session.state() == SessionState::Stopping ? show() : showBar();
    });
    connect(&edits, &SetupEdits::setupChanged, bar,
        [bar](const ComparedSetup& chosen) { bar->setHoldsRival(chosen.choice.isHeld()); });
    setup->setPreview([&edits](const Scenario& edited) { return edits.preview(edited); });
    connect(setup, &SetupPanel::edited, &edits, &SetupEdits::edit);
    connect(bar, &SetupBar::edited, &edits, &SetupEdits::edit);
    connect(bar, &SetupBar::chosen, &edits, &SetupEdits::choose);
    connect(bar, &SetupBar::choiceCommitted, &edits, &SetupEdits::commit);
    connect(bar, &SetupBar::resetWanted, &edits, &SetupEdits::reset);
    connect(bar, &SetupBar::moreWanted, this, [this] { m_bench.tabs->drawer().toggle(m_setup); });
}

void EditMenu::addUndo() {
    const QUndoStack& stack = m_bench.setup.undoStack();
    QAction* undo = stack.createUndoAction(this, tr("&Undo"));
    undo->setObjectName(QStringLiteral("undo"));
    undo->setShortcut(QKeySequence::Undo);
    QAction* redo = stack.createRedoAction(this, tr("&Redo"));
    redo->setObjectName(QStringLiteral("redo"));
    redo->setShortcut(QKeySequence::Redo);
    m_bench.menus.edit->addActions({undo, redo});
}

void EditMenu::findSetting(const QString& words) {
    m_bench.tabs->drawer().open(m_setup);
    m_setup->openSearch(words);
}

void EditMenu::showSettings() {
    auto* dialog = new SettingsDialog(
        m_bench.settings, m_bench.appearance.theme(), m_bench.paths.runs, m_bench.window);
    connect(dialog, &SettingsDialog::changed, this, &EditMenu::takeSettings);
    dialog->open(); // never exec(): rows keep coming
}

void EditMenu::takeSettings() {
    const WindowSettings& settings = m_bench.settings;
    m_bench.player->setReducedMotion(settings.reducedMotion());
    m_bench.player->setSpeedLimits(settings.slowestPlayback().value_or(0),
        settings.fastestPlayback().value_or(std::numeric_limits<double>::max()));
    m_bench.appearance.choose(settings.theme());
}

ClusterMenu::ClusterMenu(Workbench& bench)
    : QObject(bench.window)
    , m_bench(bench) {
    QMenu* menu = bench.menus.run;
    menu->addSeparator();
    menu->addAction(tr("Add &machines …"), this, &ClusterMenu::showMachines)
        ->setShortcut(QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_M));
    m_back = menu->addAction(
        tr("Run on &this computer again"), this, [&bench] { bench.session.machines().dismiss(); });
    menu->addSeparator();
    connect(&bench.session.machines(), &JoinedMachines::changed, this, &ClusterMenu::refresh);
    refresh();
}

/// However a run on them was started, it is the run that people want to see.
void ClusterMenu::refresh() {
    const JoinedMachines& machines = m_bench.session.machines();
    m_back->setVisible(machines.isOpen());
    if (std::exchange(m_lent, machines.areLent()) || !m_lent || !m_window || !m_window->isVisible())
        return;
    m_window->close();
}

void ClusterMenu::showMachines() {
    Drawer& drawer = m_bench.tabs->drawer();
    if (!m_window) {
        m_window = new MachinesWindow(m_bench.session, m_bench.measurements);
        connect(m_window, &MachinesWindow::runWanted, &m_bench.session, &Session::start);
        m_bench.appearance.dress(m_window);
        drawer.addPage(m_window, 860);
    }
    drawer.open(m_window);
    m_window->open();
}

HelpMenu::HelpMenu(Workbench& bench, EditMenu* edit)
    : QObject(bench.window)
    , m_bench(bench)
    , m_edit(edit) {
    QMenu* menu = bench.menus.help;
    auto* seeker = new HelpSeeker(bench.window);
    connect(seeker, &HelpSeeker::asked, this, &HelpMenu::explain);
    menu->addAction(
        tr("&Manual"), this, [this] { openInDrawer<ManualWindow>(m_bench.tabs->drawer(), 860); });
    menu->addAction(tr("&Glossary"), seeker, &HelpSeeker::askHere)
        ->setShortcut(QKeySequence(Qt::Key_F1));
    menu->addAction(tr("What is &this?"), seeker, &HelpSeeker::begin)
        ->setShortcut(QKeySequence(Qt::SHIFT | Qt::Key_F1));
    menu->addAction(tr("&Keyboard shortcuts"), this, &HelpMenu::showKeys)
        ->setShortcut(QKeySequence(Qt::CTRL | Qt::Key_F1));
    menu->addAction(tr("&Command palette..."), this, &HelpMenu::showPalette)
        ->setShortcut(QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_P));
    menu->addAction(tr("&About Ringside"), this, &HelpMenu::showAbout);
}

/// The glossary, with the words of `facts` first. A dialog that holds up this window would hold up
/// a glossary beside it, too.
void HelpMenu::explain(const QString& facts) {
    QWidget* active = QApplication::activeWindow();
    if (!active || !active->isModal())
        return openInDrawer<GlossaryWindow>(m_bench.tabs->drawer(), 560).explain(facts);
    auto* glossary = new GlossaryWindow(active);
    glossary->setAttribute(Qt::WA_DeleteOnClose);
    glossary->explain(facts);
    glossary->show();
}

void HelpMenu::showPalette() {
    auto* palette = new CommandPalette(m_bench.window);
    for (const ScenarioField& field : scenarioFields())
        palette->add(tr("Setting: %1").arg(field.labelText()),
            [this, name = field.labelText()] { m_edit->findSetting(name); });
    palette->addMenus(*m_bench.window->menuBar());
    palette->add(
        tr("Manual: collectives (allreduce, allgather, broadcast, reduce, scatter)"), [this] {
            openInDrawer<ManualWindow>(m_bench.tabs->drawer(), 860)
                .showPage(QStringLiteral("guide/collectives.md"));
        });
    palette->show();
}

void HelpMenu::showKeys() {
    (new HelpCard(*m_bench.window->menuBar(), m_bench.window))->open();
}

void HelpMenu::showAbout() {
    (new AboutBox(m_bench.paths.coordinator, m_bench.window))->open();
}

} // namespace ringside
