// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/trace/time_part.h"
#include "views/portable/theme/theme.h"

#include <QWidget>

#include <vector>

namespace ringside {

struct Calculation;

/// A calculation whose terms can be pointed at, or selected with the arrow keys.
class CalculationLine : public QWidget {
    Q_OBJECT
    Q_PROPERTY(QString text READ text)
public:
    explicit CalculationLine(QWidget* parent = nullptr);

    void setCalculation(const Calculation& calculation, const QString& remark);
    void setTheme(const Theme& theme);
    /// With the remark.
    QString text() const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

signals:
    /// TimePart::None when no term is active.
    void partChosen(ringside::TimePart part);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    struct Piece {
        QString text, meaning;
        bool isTerm = false, isRemark = false;
        TimePart part = TimePart::None;
        QRectF place;
    };

    QFont fontOf(const Piece& piece) const;
    void arrange();
    int termAt(const QPointF& point) const;
    /// The nearest term after or before a piece, or that piece if there is none.
    int termBeside(int index, int direction) const;
    int activeTerm() const;
    void announce();

    std::vector<Piece> m_pieces;
    Theme m_theme = Theme::light();
    int m_hovered = -1, m_focused = -1; ///< indices of pieces
};

} // namespace ringside
