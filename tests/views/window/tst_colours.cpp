// SPDX-License-Identifier: GPL-3.0-or-later
// Words can be read and states told apart in both themes, with every architecture's hue, by every
// eye.
#include "engine/catalog/catalog.h"
#include "tests/support/layout_passes.h"
#include "tests/support/paths.h"
#include "views/window/main_window.h"
#include "views/window/menus.h"

#include <QApplication>
#include <QLabel>
#include <QPushButton>
#include <QTemporaryDir>
#include <QTest>

#include <array>
#include <cmath>

using namespace ringside;

namespace {

QColor groundOf(const QImage& image) {
    QHash<QRgb, int> count;
    for (int y = 0; y < image.height(); ++y)
        for (int x = 0; x < image.width(); ++x)
            ++count[image.pixel(x, y)];
    QRgb most = image.pixel(0, 0);
    for (auto it = count.cbegin(); it != count.cend(); ++it)
        if (it.value() > count.value(most))
            most = it.key();
    return QColor(most);
}

} // namespace

class TestColours : public QObject {
    Q_OBJECT
    QTemporaryDir m_folder;
    std::unique_ptr<MainWindow> m_window; ///< takes one theme and kind after the other
    int m_theme = -1; ///< of that window

private slots:
    void initTestCase() {
        m_window = std::make_unique<MainWindow>(
            SessionPaths{buildPath("tests/fake_coordinator"), m_folder.filePath("runs")},
            m_folder.filePath("colours.ini"));
        m_window->resize(1280, 720);
        m_window->show();
        m_window->part<EditMenu>().findSetting();
    }
    void cleanupTestCase() { m_window.reset(); }

    void wordsHaveContrast_data() {
        QTest::addColumn<int>("theme");
        QTest::addColumn<int>("kind");
        for (ThemeChoice theme : {ThemeChoice::Light, ThemeChoice::Dark})
            for (const Architecture& kind : catalog())
                QTest::addRow("%s %s", theme == ThemeChoice::Light ? "light" : "dark",
                    std::string(kind.id).c_str())
                    << int(theme) << int(kind.kind);
    }
    void wordsHaveContrast() {
        QFETCH(int, theme);
        QFETCH(int, kind);
        Scenario scenario = m_window->session().scenario();
        scenario.architecture.kind = ArchitectureKind(kind);
        m_window->session().setScenario(scenario);
        if (std::exchange(m_theme, theme) != theme) // it dresses all anew
            m_window->bench().appearance.choose(ThemeChoice(theme));
        waitForLayout(30);
        const auto inView = [](const QWidget* widget) {
            return widget->visibleRegion() == QRegion(widget->rect());
        };
        QHash<const QWidget*, QImage> pictures; // one a window: to paint a part takes as long
        const auto check
            = [&pictures](const QWidget* widget, const QString& text, QPalette::ColorRole role) {
                  QImage& picture = pictures[widget->window()];
                  if (picture.isNull())
                      picture = widget->window()->grab().toImage();
                  const QImage image = picture.copy(
                      QRect(widget->mapTo(widget->window(), QPoint(0, 0)), widget->size()));
                  const double ratio = contrast(widget->palette().color(role), groundOf(image));
                  QVERIFY2(ratio >= 4.5, qPrintable(QStringLiteral("%1: %2").arg(text).arg(ratio)));
              };
        int checked = 0;
        for (const QLabel* label : m_window->findChildren<QLabel*>())
            if (label->isVisible() && label->isEnabled() && !label->text().isEmpty()
                && inView(label) && ++checked)
                check(label, label->text(), QPalette::WindowText);
        for (QPushButton* button : m_window->findChildren<QPushButton*>())
            if (button->isVisible() && button->isEnabled() && !button->text().isEmpty()
                && inView(button)
                && m_window->childAt(button->mapTo(m_window.get(), button->rect().center()))
                    == button
                && ++checked) {
                // Words of a button that is down have no palette of their own: its pixels tell.
                const QImage image
                    = m_window->grab(QRect(button->mapTo(m_window.get(), QPoint()), button->size()))
                          .toImage();
                const QColor ground = groundOf(image);
                double best = 0;
                for (int y = 4; y < image.height() - 4; ++y)
                    for (int x = 6; x < image.width() - 6; ++x)
                        best = std::max(best, contrast(image.pixelColor(x, y), ground));
                QVERIFY2(best >= 4.4,
                    qPrintable(QStringLiteral("%1: %2").arg(button->text()).arg(best)));
            }
        QVERIFY(checked > 15);
    }
};

QTEST_MAIN(TestColours)
#include "tst_colours.moc"
