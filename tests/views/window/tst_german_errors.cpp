// SPDX-License-Identifier: GPL-3.0-or-later
// Mistakes that a user makes in the German GUI get German messages.
#include "engine/record/recorder.h"
#include "engine/scenario/schema/scenario_json.h"
#include "tests/support/paths.h"
#include "tests/support/window_texts.h"
#include "views/compare/compare_page.h"
#include "views/setup/field_editor.h"
#include "views/sweep/sweep_form.h"
#include "views/window/compare_tab.h"
#include "views/window/exports.h"
#include "views/window/file_opener.h"
#include "views/window/main_window.h"
#include "views/window/menus.h"
#include "views/window/status_strip.h"

#include <QApplication>
#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <cerrno>
#include <cstring>

using namespace ringside;

class TestGermanErrors : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    std::optional<WindowTexts> m_german;
    std::unique_ptr<MainWindow> m_window;
    QLocale m_locale;

    QString write(const QString& name, const QByteArray& content) const {
        QFile file(m_folder.filePath(name));
        return file.open(QIODevice::WriteOnly) && file.write(content) >= 0 ? file.fileName() : "";
    }

    QString runFile(const QString& name) const {
        const QString path = m_folder.filePath(name);
        Recorder recorder(path.toStdString(), m_window->session().scenario(), {});
        recorder.run({RunKind::Measured, "2026-01-01T00:00:00Z", 5000, 50, 1000, 0.02, ""});
        recorder.finish({});
        return path;
    }

    void open(const QString& path) { m_window->part<FileOpener>().open({path}); }

    static void type(QLineEdit& line, const QString& text) {
        line.setFocus();
        line.selectAll();
        QTest::keyClicks(&line, text);
    }

    void typeSetting(const QString& path, const QString& text) {
        m_window->part<EditMenu>().findSetting(path);
        for (FieldEditor* editor : m_window->findChildren<FieldEditor*>())
            if (auto* line = editor->findChild<QLineEdit*>();
                line && editor->isVisible() && editor->field().path() == path.toStdString()) {
                type(*line, text);
                return QTest::keyClick(line, Qt::Key_Return);
            }
        QFAIL("This setting has no text box.");
    }

    static void saveAs(const QString& path) {
        for (QWidget* widget : QApplication::topLevelWidgets())
            if (auto* dialog = qobject_cast<QFileDialog*>(widget); dialog && dialog->isVisible()) {
                dialog->hide();
                return emit dialog->fileSelected(path);
            }
        QFAIL("No file dialog is open.");
    }

    QStringList visibleTexts() const {
        QStringList texts{m_window->findChild<StatusStrip*>()->sentence()};
        for (QWidget* widget : QApplication::allWidgets())
            if (const auto* label = qobject_cast<QLabel*>(widget); label && label->isVisible())
                texts << label->text().replace(QChar::Nbsp, u' ');
        return texts;
    }

    /// The message appears, and no label is English. The C library's messages follow the system's
    /// language.
    void expect(const QString& message) {
        static const QRegularExpression english(
            R"(\b(the|is|not|must|cannot|has|got|of|and|with|does|could|at|no|would)\b|%\d)",
            QRegularExpression::CaseInsensitiveOption);
        const bool isShown
            = QTest::qWaitFor([&] { return !visibleTexts().filter(message).isEmpty(); });
        const QStringList texts = visibleTexts()
                                      .replaceInStrings(std::strerror(ENOENT), "")
                                      .replaceInStrings(m_folder.path(), "");
        QVERIFY2(texts.filter(english).isEmpty(), qPrintable(texts.filter(english).join('\n')));
        QVERIFY2(isShown, qPrintable(texts.filter(QRegularExpression(".{30}")).join('\n')));
    }

private slots:
    void initTestCase() {
        QApplication::setQuitOnLastWindowClosed(false);
        m_german.emplace("de");
        QLocale::setDefault(QLocale(QLocale::German));
    }
    void cleanupTestCase() {
        m_german.reset();
        QLocale::setDefault(m_locale);
    }
    void init() {
        QFile::remove(m_folder.filePath("window.ini"));
        m_window = std::make_unique<MainWindow>(
            SessionPaths{buildPath("bin/ringside-cli"), m_folder.filePath("runs")},
            m_folder.filePath("window.ini"));
        m_window->resize(1280, 800);
        m_window->show();
    }
    void cleanup() { m_window.reset(); }

    void setting_data() {
        QTest::addColumn<QString>("path");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("message");
        QTest::newRow("no workers") << "cluster.workers"
                                    << "0"
                                    << "muss zwischen 1 und";
        QTest::newRow("wrong unit") << "cluster.latency_s"
                                    << "5 kg"
                                    << "Geben Sie einen Wert wie";
        QTest::newRow("readable units") << "cluster.bandwidth_bits_per_s"
                                        << "1 bit/s"
                                        << "bit/s sein, nicht 1 bit/s";
        QTest::newRow("input layer") << "model.layers"
                                     << "100-64-10"
                                     << "die Größe 196 haben";
        QTest::newRow("huge batch") << "training.batch"
                                    << "5000"
                                    << "umfasst 20000 Samples";
        QTest::newRow("unknown node") << "faults"
                                      << R"([{"at":{"step":1},"action":"kill","node":"worker-9"}])"
                                      << "Knoten: \"worker-9\" ist kein Knoten";
    }
    void setting() {
        QFETCH(QString, path);
        QFETCH(QString, text);
        QFETCH(QString, message);
        typeSetting(path, text);
        expect(message);
    }

    void file_data() {
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("content");
        QTest::addColumn<QString>("message");
        QTest::newRow("syntax") << "a.json"
                                << "{\"cluster\":\n {\"workers\": 4]}"
                                << "kein gültiges JSON (Zeile 2";
        QTest::newRow("misspelled") << "b.json"
                                    << R"({"cluster": {"wrokers": 4}})"
                                    << "meinten Sie \"workers\"?";
        QTest::newRow("architecture") << "c.json"
                                      << R"({"architecture": {"kind": "star"}})"
                                      << "\"star\" ist unbekannt";
        QTest::newRow("unit")
            << "d.json"
            << R"({"cluster": {"bandwidth_bits_per_s": "10 ms"}})"
            << "Bandbreite (cluster.bandwidth_bits_per_s): \"10 ms\" hat die falsche Einheit";
        QTest::newRow("racks") << "e.json"
                               << R"({"cluster": {"workers": 6, "racks": 4}})"
                               << "6 Worker lassen sich nicht";
        QTest::newRow("no run file") << "f.ringside"
                                     << "Notizen"
                                     << "ist keine Laufdatei";
        QTest::newRow("one column") << "g.csv"
                                    << "wert\n1\n2\n3\n4\n5\n6\n"
                                    << "hat eine Spalte";
    }
    void file() {
        QFETCH(QString, name);
        QFETCH(QString, content);
        QFETCH(QString, message);
        open(write(name, content.toUtf8()));
        expect(message);
    }

    void missingFile() {
        open(m_folder.filePath("weg.json"));
        expect("kann nicht gelesen werden");
    }

    void truncatedRunFile() {
        const QString path = runFile("kurz.ringside");
        QVERIFY(QFile::resize(path, 5000));
        open(path);
        expect("ist unvollständig");
    }

    /// Only ringside-cli finds this one.
    void unknownLabelColumn() {
        write("blumen.csv", "a,b,art\n" + QByteArray("1,2,x\n3,4,y\n5,7,x\n").repeated(200));
        open(write("h.json", R"({"name": "Blumen", "model": {"layers": [2, 8, 2]},
            "data": {"source": "csv", "path": "blumen.csv", "label": "farbe"}})"));
        QTRY_COMPARE(m_window->session().scenario().name, "Blumen");
        m_window->session().start();
        expect("Label-Spalte: Die Tabelle hat keine Spalte");
    }

    void sweep_data() {
        QTest::addColumn<QString>("values");
        QTest::addColumn<QString>("message");
        QTest::newRow("duplicate") << "2, 4, 4"
                                   << "Worker: nennt denselben Wert zweimal (4)";
        QTest::newRow("range") << "0, 4"
                               << "Worker: muss zwischen 1 und";
    }
    void sweep() {
        QFETCH(QString, values);
        QFETCH(QString, message);
        m_window->part<CompareTab>().showSweep();
        const auto* form = m_window->findChild<SweepForm*>();
        auto* field = form->findChild<QComboBox*>();
        field->setCurrentIndex(field->findData("cluster.workers"));
        for (QComboBox* other : form->findChildren<QComboBox*>().mid(1))
            other->setCurrentIndex(0);
        type(*form->findChild<QLineEdit*>(QString(), Qt::FindDirectChildrenOnly), values);
        expect(message);
    }

    void damagedSweep() {
        QVERIFY(QDir(m_folder.path()).mkdir("sweep"));
        write("sweep/sweep.json", R"({"ringside_sweep": 1, "vary": {"cluster.workers": [2, )");
        m_window->tabs().select(Tab::Compare);
        m_window->part<CompareTab>().page().openSweep(m_folder.filePath("sweep"));
        expect("kein gültiges JSON");
    }

    void saveIntoMissingFolder() {
        for (QAction* action : m_window->bench().menus.file->actions())
            if (action->shortcut() == QKeySequence("Ctrl+Shift+S"))
                action->trigger();
        saveAs(m_folder.filePath("weg/szenario.json"));
        expect("konnte nicht geschrieben werden");
    }

    void exportChartIntoMissingFolder() {
        m_window->tabs().select(Tab::WhatIf);
        QTRY_VERIFY(!m_window->bench().figureProviders.at(Tab::WhatIf)().empty());
        m_window->part<Exports>().open(ExportKind::Chart);
        QPushButton* save = nullptr;
        QTRY_VERIFY(std::ranges::any_of(m_window->findChildren<QPushButton*>(), [&](auto* button) {
            save = button;
            return button->isVisible() && button->isEnabled() && button->isDefault();
        }));
        save->click();
        saveAs(m_folder.filePath("weg/diagramm.pdf"));
        expect("konnte nicht geschrieben werden");
    }
};

QTEST_MAIN(TestGermanErrors)
#include "tst_german_errors.moc"
