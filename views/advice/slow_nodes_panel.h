// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/advice.h"
#include "views/portable/theme/theme.h"

#include <QFrame>

class QLabel;
class QPushButton;

namespace ringside {

class SlowNodesBars;

/// What a slow node costs, both ways: taken out of the set-up, and put into a perfect cluster; what
/// to mend first follows from both. Where nobody is slow it offers to make somebody slow.
class SlowNodesPanel : public QFrame {
    Q_OBJECT
public:
    explicit SlowNodesPanel(QWidget* parent = nullptr);

    void setSlowNodes(std::optional<SlowNodes> slow, const Scenario& scenario);
    void setTheme(const Theme& theme);

signals:
    /// Both set-ups, with the slow node and without, shall run with real processes.
    void tryWanted();
    /// Somebody shall be slow.
    void slowWanted();

private:
    std::optional<SlowNodes> m_slow;
    SlowNodesBars* m_bars;
    QLabel* m_title;
    QLabel* m_head;
    QLabel* m_text;
    QPushButton* m_button;
};

/// Its bars: with and without, in either cluster, and a bracket over the difference.
class SlowNodesBars : public QWidget {
    Q_OBJECT
public:
    using QWidget::QWidget;
    void setSlowNodes(const std::optional<SlowNodes>& slow);
    void setTheme(const Theme& theme);
    QSize minimumSizeHint() const override { return {280, 8 * fontInfo().pixelSize()}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Pair {
        QString name, where;
        double with, without;
        QString difference;
    };
    QString lessText() const;
    QString moreText() const;
    void paintPair(QPainter& painter, const Pair& pair, const QRectF& area, double longest) const;

    std::optional<SlowNodes> m_slow;
    Theme m_theme = Theme::light();
};

} // namespace ringside
