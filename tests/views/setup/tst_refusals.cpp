// SPDX-License-Identifier: GPL-3.0-or-later
// Mistakes and labels in the settings drawer of the German GUI.
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/paths.h"
#include "tests/support/window_texts.h"
#include "views/portable/whatif/sliders.h"
#include "views/setup/field_editor.h"
#include "views/setup/more_settings.h"
#include "views/setup/setup_panel.h"
#include "views/window/main_window.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>

using namespace ringside;

class TestRefusals : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    WindowTexts m_german{"de"};
    MainWindow m_window{
        SessionPaths{buildPath("tests/fake_coordinator"), m_folder.filePath("runs")},
        m_folder.filePath("window.ini")};

    const Scenario& scenario() { return m_window.session().scenario(); }
    SetupPanel& panel() { return *m_window.findChild<SetupPanel*>(); }

    void load(const QString& name) {
        const auto example
            = std::ranges::find(builtInScenarios(), name.toStdString(), &BuiltInScenario::name);
        m_window.bench().setup.loadExample(scenarioFromJson(example->text));
    }

    /// As Find a setting finds it.
    FieldEditor* field(const QString& label) {
        panel().openSearch(label);
        for (FieldEditor* editor : panel().moreSettings()->editors())
            if (!editor->isHidden() && editor->focusProxy()->accessibleName() == label)
                return editor;
        qFatal("No setting is labelled %s", qPrintable(label));
    }

    QString value(const QString& label) {
        const QWidget* control = field(label)->focusProxy();
        return control->property(control->inherits("QComboBox") ? "currentText" : "text")
            .toString();
    }

    /// Returns the message below the field.
    QString enter(const QString& label, const QString& text) {
        const FieldEditor* editor = field(label);
        QWidget* control = editor->focusProxy();
        if (auto* list = qobject_cast<QComboBox*>(control)) {
            list->setCurrentText(text);
            emit list->activated(list->currentIndex());
        } else {
            editor->findChild<QLineEdit*>()->selectAll();
            QTest::keyClicks(control, text);
            QTest::keyClick(control, Qt::Key_Return);
        }
        const auto* message = editor->findChild<QLabel*>("fault");
        return message->isHidden() ? QString() : message->text();
    }

private slots:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::German)); }

    void aMistakeIsRefusedAtItsField_data() {
        for (const char* column : {"example", "typed", "reason"})
            QTest::addColumn<QString>(column);
        const char* const rows[][4]{{"Lernrate", "first-run", "-0,1",
                                        "muss größer als 0 und höchstens 1000 sein, nicht -0,1."},
            {"Gradientenakkumulation", "first-run", "100",
                "Batch pro Worker: Der globale Batch (Batch × Replikate × Akkumulation) umfasst "
                "10000 Samples, der "
                "Datensatz aber nur 5000."},
            {"Straggler", "first-run", R"([{"kind":"fixed","worker":4,"factor":2}])",
                "Worker: muss einen der Worker 0 bis 3 nennen, nicht 4."},
            {"Bandbreite", "first-run", "10 GB", "Geben Sie einen Wert wie 100 Mbit/s ein."},
            {"Momentum", "first-run", "1", "muss mindestens 0 und kleiner als 1 sein, nicht 1."},
            {"Epochen", "first-run", "2,5", "Geben Sie eine ganze Zahl ein."},
            {"Schichten", "first-run", "784-64-10",
                "Die erste Schicht muss für diesen Datensatz die Größe 196 haben."},
            {"Racks", "first-run", "3",
                "4 Worker lassen sich nicht gleichmäßig auf 3 Racks verteilen."},
            {"Lernraten-Plan", "first-run", "[[10",
                "In \"[[10\" fehlt die schließende Klammer ]. Geben Sie einen Wert wie [[10, 0.1]] "
                "ein."},
            {"Attention-Köpfe", "llama-3-8b", "4",
                "Key/Value-Köpfe: muss die Zahl der Attention-Köpfe (4) teilen, ist aber 8."},
            {"Neuberechnung der Aktivierungen", "pipeline", "selektiv",
                "Ein MLP hat keine Attention-Werte, die sich selektiv neu berechnen ließen."}};
        for (const auto& [label, example, typed, reason] : rows)
            QTest::newRow(label) << example << typed << reason;
    }
    void aMistakeIsRefusedAtItsField() {
        QFETCH(QString, example);
        QFETCH(QString, typed);
        QFETCH(QString, reason);
        load(example);
        const QString label = QTest::currentDataTag(), shown = value(label);
        const Scenario before = scenario();
        QCOMPARE(enter(label, typed), label + " nicht geändert: " + reason);
        QCOMPARE(value(label), shown);
        QVERIFY(scenario() == before);
    }

    void aMissingFileIsRefused() {
        load("first-run");
        QCOMPARE(enter("Daten", "CSV-Datei"), "");
        QCOMPARE(enter("Datei oder Ordner", "iris.cvs"),
            "Datei oder Ordner nicht geändert: Es gibt keine lesbare Datei „iris.cvs“.");
        QVERIFY(!panel().runnable());
        QFile table(m_folder.filePath("iris.csv"));
        QVERIFY(table.open(QIODevice::WriteOnly));
        QCOMPARE(enter("Datei oder Ordner", table.fileName()), "");
        QVERIFY(panel().runnable());
    }

    void anEditIsJudgedAfterAdaptation() {
        load("first-run");
        QCOMPARE(enter("Straggler", R"([{"kind":"fixed","worker":3,"factor":2}])"), "");
        QCOMPARE(enter("Worker", "2"), "");
        QCOMPARE(scenario().cluster.stragglers.at(0).worker, 1);
    }

    void anInvalidSetupIsRepairedStepByStep() {
        load("first-run");
        QCOMPARE(enter("Daten", "Hyperebene"), "");
        QCOMPARE(enter("Seed", "5"), "");
        QVERIFY(!enter("Schichten", "196-64-2").isEmpty());
        QCOMPARE(enter("Schichten", "196-64-1"), "");
        QVERIFY(!panel().runnable());
        QCOMPARE(enter("Loss-Funktion", "mittlerer quadratischer Fehler"), "");
        QVERIFY(panel().runnable());
    }

    void arrowsPassARefusedValue() {
        load("first-run");
        for (const int racks : {2, 2, 4}) {
            QTest::keyClick(field("Racks")->focusProxy(), Qt::Key_Up);
            QCOMPARE(scenario().cluster.racks, racks);
        }
    }

    void aSliderHasTheLabelOfItsSetting() {
        for (const char* example : {"first-run", "llama-3-8b"}) {
            load(example);
            for (const SliderInfo& info : allSliders()) {
                const auto* number = std::get_if<NumberField>(
                    &field(sliderLabel(info.slider, scenario()))->field().kind);
                if (const auto shown = number ? number->get(scenario()) : std::nullopt)
                    QCOMPARE(*shown, sliderValue(info.slider, {scenario()}));
            }
        }
    }

    void anAsynchronousServerDividesTheRate() {
        load("first-run");
        SetupEdits& setup = m_window.bench().setup;
        setup.choose(setup.request().withArchitecture(ArchitectureKind::PsAsync));
        QCOMPARE(value("Lernraten-Skalierung"), "automatisch");
        QVERIFY(!sumsGradients(scenario()));
    }
};

QTEST_MAIN(TestRefusals)
#include "tst_refusals.moc"
