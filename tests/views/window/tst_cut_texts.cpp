// SPDX-License-Identifier: GPL-3.0-or-later
// On the smallest screen no word is cut off or lies on another, and no window is larger than it, in
// any window. RINGSIDE_LANGUAGE, and RINGSIDE_STOPS of the tour: what else than all of it in
// German.
#include "tests/support/cut_texts.h"
#include "tests/support/painted_texts.h"
#include "tests/support/waiting.h"
#include "tests/support/window_tour.h"
#include "views/theme/window_style.h"
#include "views/widgets/plain_label.h"
#include "views/words/window_language.h"

#include <QApplication>
#include <QFileDialog>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QScreen>
#include <QTest>
#include <QVBoxLayout>

using namespace ringside;

class CutTextsTest : public QObject {
    Q_OBJECT
public:
    QString folder;

private slots:
    void findsWhatHasNoRoom() {
        QWidget window;
        auto* column = new QVBoxLayout(&window);
        auto* button = new QPushButton(QStringLiteral("Measure again"));
        auto* label = plainLabel(QStringLiteral("an epoch takes"), "secondary", &window);
        column->addWidget(button);
        column->addWidget(label);
        window.show();
        QCOMPARE(cutTexts(window), QStringList());
        button->setFixedWidth(60);
        label->setFixedWidth(30);
        QTRY_COMPARE(cutTexts(window).size(), 2);
    }

    void findsWhatIsPaintedOnOtherWords() {
        struct View : QWidget {
            void paintEvent(QPaintEvent*) override {
                QPainter painter(this);
                painter.translate(10, 10);
                painter.drawText(0, 20, "first");
                painter.drawText(shift, 20, "second");
                painter.drawText(0, 60, last);
            }
            int shift = 100;
            QString last = "third";
        } view;
        view.resize(200, 100);
        QCOMPARE(paintedFaults(view), QStringList());
        view.shift = 8;
        view.last = QStringLiteral("…");
        QCOMPARE(paintedFaults(view).size(), 2);
        view.shift = 180;
        QCOMPARE(paintedFaults(view).front(), QString("\"second\" hangs out"));
    }

    void findsWindowsThatTheScreenCannotHold() {
        QWidget window;
        const QSize screen = window.screen()->size();
        window.resize(screen);
        QCOMPARE(tooLarge(window), QString());
        window.resize(screen + QSize(0, 1));
        QVERIFY(!tooLarge(window).isEmpty());
    }

    void aSizeFromALargerScreenIsFitted() {
        const auto make = [this] {
            return std::make_unique<MainWindow>(
                SessionPaths{QStringLiteral("none"), folder + "/none"}, folder + "/large.json");
        };
        {
            const auto window = make();
            window->resize(1900, 1100);
            window->show();
            window->bench().settings.geometry = window->saveGeometry();
            window->saveSettings();
        }
        const auto window = make();
        window->show();
        QCOMPARE(tooLarge(*window), QString());
    }

    void everyWindowFitsAndShowsAllOfItsWords() {
        QStringList found, seen;
        WindowTour tour(folder, ThemeChoice::Light, 150, [&](QWidget& widget, const QString& name) {
            seen << name;
            if (qobject_cast<QFileDialog*>(&widget)) // that one is not ours
                return;
            QStringList faults = viewFaults(widget);
            const QDeadlineTimer deadline(found.isEmpty() ? hangTimeoutMs : 2000);
            while (!faults.isEmpty() && !deadline.hasExpired()) { // a busy computer is still at it
                QTest::qWait(100);
                faults = viewFaults(widget);
            }
            for (const QString& fault : faults)
                found << name + ": " + fault;
        });
        tour.visit(qEnvironmentVariable("RINGSIDE_STOPS").split(',', Qt::SkipEmptyParts));
        QVERIFY2(seen.size() > 20, qPrintable(seen.join(' ')));
        QVERIFY2(found.isEmpty(), qPrintable('\n' + found.join('\n')));
    }
};

int main(int argc, char* argv[]) {
    // A short name: a dialog shows it, and its letters are drawn, wide or narrow.
    const QTemporaryDir folder(QDir::tempPath() + QStringLiteral("/XXXXXX"));
    qputenv("QT_QPA_PLATFORM", screenPlatform(folder.path(), QStringLiteral("1280x720")));
    QApplication application(argc, argv);
    QApplication::setQuitOnLastWindowClosed(false);
    dressApplication();
    loadLanguage(qEnvironmentVariable("RINGSIDE_LANGUAGE", "de"));
    CutTextsTest test;
    test.folder = folder.path();
    return QTest::qExec(&test, argc, argv);
}
#include "tst_cut_texts.moc"
