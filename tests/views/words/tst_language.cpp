// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/catalog/catalog.h"
#include "engine/setup/scenario_field.h"
#include "engine/theory/model.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "tests/support/paths.h"
#include "tests/support/window_texts.h"
#include "views/figure/figure.h"
#include "views/window/main_window.h"
#include "views/window/presentation.h"

#include <QApplication>
#include <QLabel>
#include <QMenuBar>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <set>

using namespace ringside;

namespace {

QString utf8(std::string_view text) {
    return QString::fromUtf8(text.data(), qsizetype(text.size()));
}

} // namespace

class TestLanguage : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;

    std::unique_ptr<MainWindow> makeWindow() {
        return std::make_unique<MainWindow>(
            SessionPaths{buildPath("tests/fake_coordinator"), m_folder.filePath("runs")},
            m_folder.filePath(QStringLiteral("window.ini")));
    }

private slots:
    void initTestCase() { QApplication::setQuitOnLastWindowClosed(false); }

    void theWindowSpeaksGerman() {
        const auto title = [this](const char* firstMenu) {
            const auto window = makeWindow();
            return window->menuBar()->actions().front()->text() == QLatin1String(firstMenu)
                ? window->windowTitle()
                : QString();
        };
        {
            const WindowTexts texts(QStringLiteral("de"));
            QVERIFY(title("&Datei").startsWith("Ringside: Ring-Allreduce, 4 Worker"));
        }
        QVERIFY(title("&File").startsWith("Ringside: ring allreduce, 4 workers"));
    }

    /// The longest words, half as large again, on the smallest projector.
    void presentFitsEveryProjector_data() {
        QTest::addColumn<QString>("language");
        for (const char* code : {"en", "de"})
            QTest::newRow(code) << QString(code);
    }
    void presentFitsEveryProjector() {
        QFETCH(QString, language);
        QTest::failOnWarning(QRegularExpression(QStringLiteral("resizeDocks")));
        const WindowTexts texts(language);
        const auto window = makeWindow();
        window->resize(1280, 720);
        window->show();
        Scenario scenario = window->session().scenario();
        scenario.notes = "quick"; // how the stand-in for the coordinator runs it
        scenario.training.epochs = 2;
        scenario.cluster.stragglers = {{.kind = StragglerKind::Fixed, .worker = 1, .factor = 2}};
        window->session().setScenario(scenario);
        window->session().start();
        QTRY_VERIFY(!window->session().store().rounds().empty());
        QTRY_COMPARE(window->session().state(), SessionState::Idle);
        window->part<Presentation>().set(true);
        QStringList widths;
        for (const QWidget* part :
            window->tabs().findChildren<QWidget*>(QString(), Qt::FindDirectChildrenOnly))
            widths << QStringLiteral("%1 %2")
                          .arg(part->metaObject()->className())
                          .arg(part->minimumSizeHint().width());
        QVERIFY2(window->tabs().minimumSizeHint().width() <= 1280, qPrintable(widths.join(", ")));
    }

    /// A German reads 1.57 as one hundred and fifty-seven.
    void numbersAreGerman() {
        const QLocale before;
        QLocale::setDefault(QLocale(QLocale::German));
        const QStringList texts{durationText(1.57), shareText(0.0251), countText(13258),
            bytesText(53'100), unitText(0.15, Unit::Seconds), rateText(1.5e9),
            niceAxis(0, 1, 4).labelAt(0.5)};
        QStringList wrong;
        {
            const WindowTexts words(QStringLiteral("de"));
            const auto window = makeWindow();
            window->show();
            static const QRegularExpression english(
                QStringLiteral("[0-9]\\.[0-9]{1,2}(?![0-9])|[0-9],[0-9]{3}(?![0-9])"));
            for (const QLabel* label : window->findChildren<QLabel*>())
                if (english.match(label->text()).hasMatch())
                    wrong << label->text();
        }
        QLocale::setDefault(before);
        QCOMPARE(texts,
            (QStringList{"1,57 s", "2,5 %", "13.258", "53,1 kB", "150 ms", "1,5 Gbit/s", "0,5"}));
        QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(QLatin1Char('\n'))));
    }

    void theCatalogIsCollected() {
        const WindowTexts texts(QStringLiteral("de"));
        QStringList missing;
        const auto look = [&](std::string_view text) {
            const QByteArray source(text.data(), qsizetype(text.size()));
            if (texts.texts.translate("Catalog", source.constData()).isEmpty())
                missing << utf8(text);
        };
        for (const Architecture& kind : catalog()) {
            look(kind.name);
            look(kind.shortName);
            look(kind.summary);
        }
        for (const BuiltInScenario& scenario : builtInScenarios()) {
            look(scenario.title);
            look(scenarioFromJson(scenario.text).notes);
        }
        QVERIFY2(missing.isEmpty(),
            qPrintable("translations/ringside_de.ts lacks:\n" + missing.join(QLatin1Char('\n'))));
    }

    void settingsHaveGermanWords() {
        const WindowTexts texts(QStringLiteral("de"));
        QStringList missing;
        const auto look = [&](const char* text) {
            const bool isNumber = QByteArray(text).toInt() != 0;
            if (*text && !isNumber && texts.texts.translate("ScenarioField", text).isEmpty())
                missing << QString::fromUtf8(text);
        };
        for (const ScenarioField& field : scenarioFields()) {
            look(field.setting.label);
            look(field.setting.about);
            look(field.setting.reason.c_str());
            if (const auto* choice = std::get_if<ChoiceField>(&field.kind))
                for (const char* word : choice->words)
                    look(word);
        }
        QVERIFY2(missing.isEmpty(), qPrintable(missing.join(QLatin1Char('\n'))));
    }

    void whatTheModelsSayIsCollected() {
        const WindowTexts texts(QStringLiteral("de"));
        std::set<std::string> said;
        for (const BuiltInScenario& example : builtInScenarios())
            for (const Architecture& kind : catalog())
                for (const int servers : {1, 3}) {
                    Scenario scenario = scenarioFromJson(example.text);
                    scenario.architecture.kind = kind.kind;
                    scenario.architecture.servers = servers;
                    scenario.cluster.jitterS = 0.001;
                    const auto prediction
                        = theory::predict(kind.kind, theory::constantsOf(scenario, 5000, 0.02));
                    said.insert(prediction.notes.begin(), prediction.notes.end());
                    for (const theory::Term& term : prediction.corrected.terms)
                        said.insert(term.meaning);
                    if (prediction.printed)
                        for (const theory::Term& term : prediction.printed->terms)
                            said.insert(term.meaning);
                }
        QVERIFY(said.size() > 40);
        QStringList missing;
        for (const std::string& text : said)
            if (theoryText(text) == QString::fromStdString(text))
                missing << QString::fromStdString(text);
        QVERIFY2(missing.isEmpty(),
            qPrintable(
                "engine/words/catalog_words.cpp lacks:\n" + missing.join(QLatin1Char('\n'))));
    }

    void aTextWithoutTranslationStays() {
        for (const Architecture& kind : catalog()) {
            QCOMPARE(architectureName(kind.kind), utf8(kind.name));
            QCOMPARE(architectureNameInSentence(kind.kind).mid(1), utf8(kind.name).mid(1));
            QVERIFY(architectureNameInSentence(kind.kind).front().isLower());
            QCOMPARE(architectureShortName(kind.kind), utf8(kind.shortName));
            QCOMPARE(architectureSummary(kind.kind), utf8(kind.summary));
        }
    }
};

QTEST_MAIN(TestLanguage)
#include "tst_language.moc"
