// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/theme/symbols.h"
#include "views/theme/fill_painter.h"
#include "views/theme/palette.h"
#include "views/theme/window_style.h"

#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QSpinBox>
#include <QTest>

using namespace ringside;

namespace {

constexpr std::array kinds{ArchitectureKind::Ps, ArchitectureKind::P2p, ArchitectureKind::Ring};

struct BoxColours {
    QColor fill, edge;
};

BoxColours paintedBox(NodeState state, const Theme& theme) {
    QImage image(20, 10, QImage::Format_RGB32);
    QPainter painter(&image);
    FillPainter(theme.fill(state), theme).paint(painter, image.rect());
    return {image.pixelColor(10, 5), image.pixelColor(0, 5)};
}

} // namespace

class TestTheme : public QObject {
    Q_OBJECT
private slots:
    void themes_data() {
        QTest::addColumn<bool>("dark");
        QTest::newRow("light") << false;
        QTest::newRow("dark") << true;
    }
    void themes() {
        QFETCH(bool, dark);
        const Theme theme = dark ? Theme::darkTheme() : Theme::light();
        QCOMPARE(theme.dark, dark);
        QVERIFY(contrast(theme.text, theme.panel) >= 7);
        QVERIFY(contrast(theme.text, theme.window) >= 7);
        QVERIFY(contrast(theme.secondary, theme.panel) >= 4.5);
        QVERIFY(contrast(theme.secondary, theme.window) >= 4.5);
        QVERIFY(contrast(theme.ink, theme.panel) >= 4.5);
        QVERIFY(contrast(theme.ink, theme.track) >= 3);
        QVERIFY(contrast(theme.culprit, theme.panel) >= 3);
        QVERIFY(contrast(theme.legible(theme.culprit, 4.5), theme.panel) >= 4.5);
        for (const ArchitectureKind kind : kinds)
            QVERIFY2(
                contrast(theme.hue(kind), theme.panel) >= 3, qPrintable(theme.hue(kind).name()));
    }

    void contrastIsWcag() {
        QVERIFY(std::abs(contrast(Qt::black, Qt::white) - 21) < 1e-9);
        QVERIFY(std::abs(contrast(Qt::white, Qt::white) - 1) < 1e-9);
        QVERIFY(std::abs(contrast(QColor(0x0072B2), Qt::white) - 5.19) < 0.01);
    }

    void huesOfTheOkabeItoSetStayWhereTheyPass() {
        const Theme theme = Theme::light();
        QCOMPARE(theme.hue(ArchitectureKind::Ps), QColor(0x0072B2));
        QCOMPARE(theme.hue(ArchitectureKind::Ring), QColor(0x009E73));
        // Orange has 2.3 : 1 on white and comes as its darker twin of the same hue.
        const QColor orange = theme.hue(ArchitectureKind::P2p);
        QVERIFY(orange != QColor(0xE69F00));
        QVERIFY(std::abs(orange.hsvHue() - QColor(0xE69F00).hsvHue()) <= 2);
        QCOMPARE(Theme::darkTheme().hue(ArchitectureKind::P2p), QColor(0xE69F00));
    }

    void softMixesIntoThePanel() {
        const Theme theme = Theme::darkTheme();
        QCOMPARE(theme.soft(theme.ink, 0).rgb(), theme.panel.rgb());
        QCOMPARE(theme.soft(theme.ink, 1).rgb(), theme.ink.rgb());
    }

    void textOnStatesHasContrast_data() { themes_data(); }
    void textOnStatesHasContrast() {
        QFETCH(bool, dark);
        const Theme theme = dark ? Theme::darkTheme() : Theme::light();
        std::vector<std::pair<Ink, Ink>> pairs{
            {Ink::Straggler, Ink::OnStraggler}, {Ink::Forward, Ink::Text}, {Ink::Stale, Ink::Text}};
        for (int count = 1; count <= 8; ++count)
            pairs.emplace_back(sumInk(count, 8), textOnSum(sumInk(count, 8)));
        for (int activity = 0; activity < activityCount; ++activity)
            pairs.emplace_back(
                activityStyle(Activity(activity)).fill, activityStyle(Activity(activity)).text);
        for (const auto& [fill, text] : pairs)
            QVERIFY2(contrast(colorOf(fill, theme), colorOf(text, theme)) >= 4.5,
                inkNames[std::size_t(fill)].data());
    }

    void statesDifferByContrastOrOutline_data() { themes_data(); }
    void statesDifferByContrastOrOutline() {
        QFETCH(bool, dark);
        const Theme theme = dark ? Theme::darkTheme() : Theme::light();
        const auto hasClearOutline
            = [](const BoxColours& box) { return contrast(box.edge, box.fill) >= 3; };
        std::vector<BoxColours> others;
        for (const NodeState state : {NodeState::Compute, NodeState::Send, NodeState::Wait}) {
            const BoxColours box = paintedBox(state, theme);
            QVERIFY2(contrast(box.edge, theme.panel) >= 3, qPrintable(box.fill.name()));
            for (const BoxColours& other : others)
                QVERIFY2(contrast(box.fill, other.fill) >= 3
                        || hasClearOutline(box) != hasClearOutline(other),
                    qPrintable(box.fill.name() + " and " + other.fill.name()));
            others.push_back(box);
        }
    }

    void fieldBordersHaveContrast_data() { themes_data(); }
    void fieldBordersHaveContrast() {
        QFETCH(bool, dark);
        const Theme theme = dark ? Theme::darkTheme() : Theme::light();
        QWidget window;
        window.setStyleSheet(windowStyleSheet(theme, theme.hue(ArchitectureKind::Ring)));
        for (QWidget* field : QWidgetList{new QLineEdit(&window), new QComboBox(&window),
                 new QSpinBox(&window), new QPlainTextEdit(&window)}) {
            field->resize(100, 30);
            const QColor border = field->grab().toImage().pixelColor(50, 0);
            QVERIFY2(contrast(border, theme.panel) >= 3 && contrast(border, theme.window) >= 3,
                field->metaObject()->className());
        }
    }

    void paletteFollowsTheTheme() {
        const Theme theme = Theme::darkTheme();
        QCOMPARE(paletteOf(theme).color(QPalette::Window), theme.window);
        QVERIFY(contrast(paletteOf(theme).color(QPalette::HighlightedText),
                    paletteOf(theme).color(QPalette::Highlight))
            >= 4.5);
    }
};

QTEST_MAIN(TestTheme)
#include "tst_theme.moc"
