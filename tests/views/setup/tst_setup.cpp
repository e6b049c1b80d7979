// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/answer/simulated_result.h"
#include "engine/catalog/catalog.h"
#include "engine/scenario/adaptation/model_adaptation.h"
#include "engine/scenario/presets/workload_presets.h"
#include "engine/scenario/schema/scenario_json.h"
#include "engine/setup/choices.h"
#include "engine/setup/model_list.h"
#include "engine/setup/setup_lists.h"
#include "tests/support/layout_passes.h"
#include "views/scenario/architecture_box.h"
#include "views/session/measurements.h"
#include "views/setup/field_editor.h"
#include "views/setup/more_settings.h"
#include "views/setup/number_box.h"
#include "views/setup/setup_bar.h"
#include "views/setup/setup_panel.h"
#include "views/setup/value_slider.h"
#include "views/widgets/wheel_guard.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QScrollArea>
#include <QScrollBar>
#include <QSignalSpy>
#include <QSlider>
#include <QTest>
#include <QWheelEvent>

using namespace ringside;

namespace {

Scenario firstRun() {
    return scenarioFromJson(builtInScenarios().front().text);
}

template <typename Widget>
Widget* named(QWidget& panel, const QString& name) {
    for (Widget* widget : panel.findChildren<Widget*>())
        if (widget->accessibleName() == name)
            return widget;
    return nullptr;
}

/// One notch of the wheel, as the window system sends it: such an event may move the focus.
void turnWheel(QWidget& widget) {
    const QPointF centre = QRectF(widget.rect()).center();
    QWheelEvent event(centre, widget.mapToGlobal(centre), {}, {0, -120}, Qt::NoButton,
        Qt::NoModifier, Qt::NoScrollPhase, false);
    QSpontaneKeyEvent::setSpontaneous(&event);
    qApp->notify(&widget, &event);
}

/// With all settings open, in a window too low for them.
void openAll(SetupPanel& panel, int width) {
    panel.resize(width, 420);
    panel.show();
    panel.openSearch({});
    waitForLayout(30);
}

bool shows(QWidget& panel, const QString& words) {
    for (QLabel* label : panel.findChildren<QLabel*>())
        if (label->isVisibleTo(&panel) && label->text().contains(words))
            return true;
    return false;
}

QStringList textsOfBar(const ScenarioRequest& request) {
    SetupBar bar;
    bar.setScenario(request.adapted().scenario, request);
    QStringList texts;
    for (const QComboBox* list : bar.findChildren<QComboBox*>())
        texts << list->currentText();
    for (const QLabel* label : bar.findChildren<QLabel*>())
        texts << label->toolTip();
    return texts;
}

ScenarioRequest withEntry(const ScenarioRequest& request, const QString& text) {
    const ModelList models(request);
    for (int index = 0; std::cmp_less(index, models.choices().size()); ++index)
        if (models.choices()[std::size_t(index)].text == text)
            return models.choose(index);
    const Scenario shown = request.adapted().scenario;
    for (const Choice& choice : listChoices(SetupList::Network, request, shown))
        if (choice.text.startsWith(text))
            return withListChoice(SetupList::Network, request, shown, choice);
    throw Error("no entry " + text.toStdString());
}

double stepSecondsOf(const ScenarioRequest& request) {
    return directAnswerEstimator()(modelInput(request.adapted().scenario, 0)).stepSeconds;
}

} // namespace

class TestSetup : public QObject {
    Q_OBJECT
    Measurements m_none;

private slots:
    void anEntryGivesWhatItSays() {
        const ScenarioRequest first(firstRun()), deep = withEntry(first, "MLP, 8 layers");
        const Scenario narrow = deep.adapted().scenario;
        std::vector<int> layers = narrow.model.layers;
        std::fill(layers.begin() + 1, layers.end() - 1, 256);
        const ScenarioRequest wide = deep.withEdit(narrow, withScaledModel(narrow, layers));
        QVERIFY(!textsOfBar(wide).contains("MLP, 8 layers"));
        QCOMPARE(stepSecondsOf(withEntry(wide, "MLP, 8 layers")), stepSecondsOf(deep));
        QCOMPARE(stepSecondsOf(withEntry(withEntry(first, "100 Mbit/s, 5 ms"), "2 racks")),
            stepSecondsOf(withEntry(first, "2 racks")));
    }

    void theBarNamesEverySettingThatChangesTheTime() {
        const ScenarioRequest first(firstRun()), deep = withEntry(first, "MLP, 8 layers");
        using enum ArchitectureKind;
        int changes = 0;
        QStringList hidden;
        for (const ScenarioRequest& start :
            {first.withArchitecture(Ps), first.withArchitecture(Tree),
                first.withArchitecture(Hierarchical), deep.withArchitecture(Sharded),
                deep.withArchitecture(Pipeline), first.withArchitecture(EagerMajority),
                withEntry(first, "ResNet-50").withWorkers(16),
                withEntry(first, "GPT-2 124M").withWorkers(16)})
            for (const char* setting : {"latency=5ms", "bandwidth=20Gbit/s", "jitter_s=0.001",
                     "cluster.between_racks.latency_s=5ms", "cluster.between_racks.shared=false",
                     "bucket_bytes=1000000", "piece_bytes=1000", "segment_bytes=100000",
                     "gradient_bits=16", "sharing=fifo", "update_s=0.01", "zero_stage=2",
                     "recompute=full", "accumulation_steps=2", "overlap=none", "sequence=512",
                     "activation_window_s=0.01", "gpus_per_node=4", "units=2"}) {
                const Scenario shown = start.adapted().scenario;
                try {
                    const ScenarioRequest edited
                        = start.withEdit(shown, withSetting(shown, setting));
                    if (!edited.adapted().errors.empty()
                        || std::abs(stepSecondsOf(edited) / stepSecondsOf(start) - 1) < 1e-4)
                        continue;
                    ++changes;
                    if (textsOfBar(edited) == textsOfBar(start))
                        hidden << textsOfBar(start).first() + ": " + setting;
                } catch (const Error&) {
                    continue; // it does not apply to this start
                }
            }
        QVERIFY(changes > 40);
        QVERIFY2(hidden.isEmpty(), qPrintable(hidden.join('\n')));
    }

    void typingFindsTheNamesThatCoursesUse() {
        using enum ArchitectureKind;
        for (const auto& [typed, kind] :
            {std::pair{"ddp", Ring}, {"FSDP", Sharded}, {"zero", Sharded}, {"1f1b", Pipeline},
                {"gpipe", Pipeline}, {"solo", EagerSolo}, {"param", Ps}})
            for (const bool open : {false, true}) {
                ArchitectureBox box;
                box.setKind(Tree);
                box.show();
                if (open)
                    box.showPopup();
                QTest::keyClicks(open ? static_cast<QWidget*>(box.view()) : &box, typed);
                if (open)
                    QTest::keyClick(box.view(), Qt::Key_Return);
                QVERIFY2(box.kind() == kind, typed);
            }
    }

    void senselessWorkerCountsAreDisabledWithTheReason() {
        const ScenarioRequest request
            = ScenarioRequest(firstRun()).withArchitecture(ArchitectureKind::Hierarchical);
        SetupBar bar;
        bar.setScenario(request.adapted().scenario, request);
        const auto* workers = named<QComboBox>(bar, "Workers");
        for (const int count : {1, 2, 3, 4, 5, 6, 7, 8, 9, 13}) {
            const QModelIndex entry = workers->model()->index(workers->findData(count), 0);
            const bool hasRacks = count == 4 || count == 6 || count == 8 || count == 9;
            QCOMPARE(entry.flags().testFlag(Qt::ItemIsEnabled), hasRacks);
            QCOMPARE(entry.data(Qt::ToolTipRole).toString().contains("plain ring"), !hasRacks);
        }
    }

    void theWheelScrollsAndChangesNothing() {
        WheelGuard guard;
        qApp->installEventFilter(&guard);
        SetupPanel panel;
        panel.setScenario(firstRun(), m_none);
        openAll(panel, 260);
        QSignalSpy edited(&panel, &SetupPanel::edited);
        QScrollBar* bar = panel.findChild<QScrollArea*>()->verticalScrollBar();
        QVERIFY(bar->maximum() > 500);
        int turned = 0;
        for (QWidget* field : panel.findChildren<QWidget*>()) {
            const bool takesWheel = qobject_cast<QComboBox*>(field)
                || qobject_cast<QAbstractSpinBox*>(field) || qobject_cast<QSlider*>(field);
            if (!takesWheel || !field->isVisible() || !field->isEnabled())
                continue;
            bar->setValue(0);
            turnWheel(*field);
            QVERIFY2(bar->value() > 0, qPrintable(field->accessibleName()));
            QVERIFY2(!field->hasFocus(), qPrintable(field->accessibleName()));
            ++turned;
        }
        QVERIFY(turned > 15);
        QWidget* const focused[]
            = {named<QComboBox>(panel, "Optimizer"), named<NumberBox>(panel, "Latency")};
        for (QWidget* field : focused) { // a list keeps the focus after a choice
            field->setFocus();
            QTRY_VERIFY(field->hasFocus());
            turnWheel(*field);
            QCOMPARE(edited.count(), field == focused[0] ? 0 : 1);
        }
    }

    void allSettingsFitIntoThePanel() {
        for (const BuiltInScenario& builtIn : builtInScenarios()) {
            SetupPanel panel;
            openAll(panel, panel.minimumWidth());
            panel.setScenario(scenarioFromJson(builtIn.text), m_none);
            waitForLayout(10);
            auto* area = panel.findChild<QScrollArea*>();
            QString widest;
            int width = 0;
            for (QWidget* field : area->widget()->findChildren<QWidget*>())
                if (field->isVisible() && field->minimumSizeHint().width() > width
                    && field->parentWidget() != area->widget()) {
                    width = field->minimumSizeHint().width();
                    widest = field->accessibleName();
                }
            QTRY_VERIFY2(area->widget()->width() <= area->viewport()->width(),
                qPrintable(QString("%1: %2 in %3, widest %4")
                        .arg(QString::fromStdString(std::string(builtIn.name)))
                        .arg(area->widget()->width())
                        .arg(area->viewport()->width())
                        .arg(widest)));
        }
    }

    void controlsEditTheScenario() {
        SetupBar panel;
        panel.setScenario(firstRun(), ScenarioRequest(firstRun()));
        QSignalSpy edited(&panel, &SetupBar::edited);
        emit named<QComboBox>(panel, "Workers")->activated(7); // eight workers
        QCOMPARE(edited.count(), 1);
        QCOMPARE(edited[0][0].value<Scenario>().cluster.workers, 8);
        auto* architecture = named<QComboBox>(panel, "Architecture");
        architecture->setCurrentIndex(0);
        emit architecture->activated(0);
        QVERIFY(edited.back()[0].value<Scenario>().architecture.kind == ArchitectureKind::Ps);
    }

    void theSlowWorkerExistsWithFewerWorkers() {
        SetupBar panel;
        Scenario scenario = firstRun();
        stragglerChoices(scenario)[1].apply(scenario);
        QCOMPARE(scenario.cluster.stragglers[0].worker, 3);
        panel.setScenario(scenario, ScenarioRequest(scenario));
        QSignalSpy edited(&panel, &SetupBar::edited);
        emit named<QComboBox>(panel, "Workers")->activated(1); // two workers
        const Scenario changed = ScenarioRequest(scenario)
                                     .withEdit(scenario, edited.back()[0].value<Scenario>())
                                     .adapted()
                                     .scenario;
        QCOMPARE(changed.cluster.stragglers[0].worker, 1);
        QVERIFY(validate(changed).empty());
    }

    void fiveArchitecturesLeadAndNoneIsMissing() {
        using enum ArchitectureKind;
        const ArchitectureBox box;
        for (int row = 0; const auto kind : {Ps, P2p, Ring, EagerSolo, EagerMajority})
            QCOMPARE(box.findData(int(kind)), row++);
        for (const Architecture& row : catalog())
            QVERIFY(box.findData(int(row.kind)) >= 0);
    }

    void predictsOrSaysWhatIsMissing() {
        SetupPanel panel;
        Scenario scenario = firstRun();
        panel.setScenario(scenario, m_none);
        QVERIFY(shows(panel, "per epoch"));
        QVERIFY(shows(panel, "1.35 s"));
        scenario.cluster.compute = {};
        panel.setScenario(scenario, m_none);
        QVERIFY(!shows(panel, "per epoch"));
        QVERIFY(shows(panel, "after the first run"));
        Measurements calibrated;
        Measurement measurement;
        measurement.computeKey = computeKey(scenario);
        measurement.calibratedSeconds = 0.01;
        calibrated.add(measurement);
        panel.setScenario(scenario, calibrated);
        QVERIFY(shows(panel, "500 ms"));
    }

    void withoutEmulationTheMeasuredEpochStandsBesideThePredictedOne() {
        SetupPanel panel;
        Scenario scenario = firstRun();
        scenario.cluster.emulate = false;
        scenario.cluster.compute = {};
        scenario.training.batch = 23; // no other test calibrates it
        panel.setScenario(scenario, m_none);
        QVERIFY(shows(panel, "has been calibrated"));
        Measurement run;
        run.setupKey = setupKey(scenario);
        run.architecture = scenario.architecture.kind;
        run.workers = scenario.cluster.workers;
        run.startedAt = "2024-05-06T07:08:09Z";
        run.epochSeconds = 0.358;
        run.calibratedSeconds = 1e-4;
        Measurements measured;
        measured.add(run);
        panel.setScenario(scenario, measured);
        QVERIFY(shows(panel, "Measured on one computer") && shows(panel, "358 ms"));
        QVERIFY(shows(panel, "has been calibrated"));
        run.startedAt = "2024-05-06T08:08:09Z";
        run.epochSeconds = 12.3;
        run.machines = withSettings(scenario,
            {"cluster.emulate=true", "cluster.compute.kind=fixed", "cluster.compute.seconds=1e-4",
                R"(cluster.machines=[{"name": "pc1"}, {"name": "pc2"}])"});
        measured.add(run);
        panel.setScenario(scenario, measured);
        QVERIFY(shows(panel, "Measured on several machines") && shows(panel, "12.3 s"));
        QVERIFY(shows(panel, "from the prediction"));
    }

    void valuesOfAFileAreShownAsLoaded() {
        SetupPanel panel;
        Scenario scenario = firstRun();
        scenario.cluster.bandwidthBitsPerS = 37e6;
        scenario.model.layers = {196, 50, 10};
        scenario.training.batch = 33;
        panel.setScenario(scenario, m_none);
        SetupBar bar;
        bar.setScenario(scenario, ScenarioRequest(scenario));
        QCOMPARE(named<QComboBox>(bar, "Network")->currentText(), "37 Mbit/s, 100 µs");
        QCOMPARE(named<QComboBox>(bar, "Model")->currentText(), "MLP 196-50-10");
        QVERIFY(shows(panel, "33 samples"));
        QVERIFY(panel.runnable());
        scenario.cluster.workers = 0;
        panel.setScenario(scenario, m_none);
        QVERIFY(!panel.runnable());
    }

    void everyFieldShowsAndKeepsItsValue() {
        for (const BuiltInScenario& builtIn : builtInScenarios()) {
            const Scenario scenario = scenarioFromJson(builtIn.text);
            MoreSettings more;
            QSignalSpy edited(&more, &MoreSettings::edited);
            more.show(scenario);
            for (FieldEditor* editor : more.editors()) {
                // Entering and leaving a control without typing must not change anything.
                for (QAbstractSpinBox* box : editor->findChildren<QAbstractSpinBox*>())
                    emit box->editingFinished();
                for (QLineEdit* line : editor->findChildren<QLineEdit*>())
                    emit line->editingFinished();
            }
            QCOMPARE(edited.count(), 0);
        }
    }

    void fieldsOfAnArchitectureComeWithIt() {
        MoreSettings more;
        Scenario scenario = firstRun();
        const auto shown = [&](const char* path) {
            for (FieldEditor* editor : more.editors())
                if (editor->field().path() == path)
                    return editor->isVisibleTo(&more);
            return false;
        };
        more.show(scenario);
        QVERIFY(!shown("architecture.servers"));
        more.search("servers");
        QVERIFY(shown("architecture.servers")); // found, but locked with the reason
        auto* box = named<NumberBox>(more, "Servers");
        QVERIFY(box && !box->isEnabled());
        QCOMPARE(box->toolTip(), QStringLiteral("Applies only to parameter servers."));
        QVERIFY(!shown("training.momentum"));
        more.search({});
        scenario.architecture.kind = ArchitectureKind::Ps;
        more.show(scenario);
        QVERIFY(shown("architecture.servers") && box->isEnabled());
        more.search("no such thing");
        QVERIFY(shows(more, "No matching settings"));
    }

    void typingSurvivesTheUpdatesOfARun() {
        SetupPanel panel;
        openAll(panel, panel.minimumWidth());
        panel.setScenario(firstRun(), m_none);
        QSignalSpy edited(&panel, &SetupPanel::edited);
        const auto type = [&](auto* field, const QString& text) {
            field->setFocus();
            QTRY_VERIFY(field->hasFocus());
            field->selectAll();
            for (const QChar key : text) {
                panel.setScenario(firstRun(), m_none);
                QTest::keyClicks(field, QString(key));
            }
            QTest::keyClick(field, Qt::Key_Return);
        };
        type(named<NumberBox>(panel, "Learning rate"), "0.03");
        type(named<QLineEdit>(panel, "Learning rate decay"), "[[10, 0.1]]");
        QCOMPARE(edited.count(), 2);
        QCOMPARE(edited[0][0].value<Scenario>().training.learningRate, 0.03);
        QCOMPARE(edited[1][0].value<Scenario>().training.decay.size(), 1U);
    }

    void controlsOfAllKindsEdit() {
        SetupPanel panel;
        panel.setScenario(firstRun(), m_none);
        QSignalSpy edited(&panel, &SetupPanel::edited);
        const auto type = [](QAbstractSpinBox* box, const QString& text) {
            box->selectAll();
            QTest::keyClicks(box, text);
            QTest::keyClick(box, Qt::Key_Return);
        };
        type(named<NumberBox>(panel, "Seed"), "7");
        QCOMPARE(edited.back()[0].value<Scenario>().seed, std::uint64_t(7));
        type(named<NumberBox>(panel, "Epochs"), "-3");
        QCOMPARE(edited.count(), 1);
        panel.openSearch();
        type(named<NumberBox>(panel, "Bandwidth"), "10"); // where 100 Mbit/s stood
        QCOMPARE(edited.back()[0].value<Scenario>().cluster.bandwidthBitsPerS, 1e7);
        named<QSlider>(panel, "Bandwidth, slider")->setValue(60); // three decades above 1 Mbit/s
        QCOMPARE(edited.back()[0].value<Scenario>().cluster.bandwidthBitsPerS, 1e9);
        named<QCheckBox>(panel, "Emulated network")->click();
        QVERIFY(!edited.back()[0].value<Scenario>().cluster.emulate);
        auto* init = named<QComboBox>(panel, "Weight init");
        emit init->activated(1);
        QVERIFY(edited.back()[0].value<Scenario>().model.init == Initialisation::Glorot);
        auto* decay = named<QLineEdit>(panel, "Learning rate decay");
        const int before = edited.count();
        decay->setText("[[5");
        decay->setModified(true);
        emit decay->editingFinished();
        QCOMPARE(edited.count(), before);
        QVERIFY(shows(panel, "Learning rate decay not changed"));
        decay->setText("[[5, 0.5]]");
        decay->setModified(true);
        emit decay->editingFinished();
        QCOMPARE(edited.back()[0].value<Scenario>().training.decay.size(), std::size_t(1));
        auto* compute = named<QComboBox>(panel, "Compute time");
        for (int kind = 0; kind < compute->count(); ++kind) {
            emit compute->activated(kind);
            const auto changed = edited.back()[0].value<Scenario>();
            const auto faults = validate(changed);
            QVERIFY2(faults.empty(), faults.empty() ? "" : faults[0].sentence.english().c_str());
        }
    }
};

QTEST_MAIN(TestSetup)
#include "tst_setup.moc"
