// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/lesson/answer_picture.h"

namespace ringside {

/// Draws runs side by side, a bar each, its value above it and its name below. Hollow and dashed:
/// simulated; filled: a run; hollow and dotted: the learner's own answer; "?": not known yet.
class BarPainter {
public:
    /// As AnswerPainter.
    BarPainter(const AnswerPicture& picture, const QRectF& area, QFont font, double hallWords);
    void paint(QPainter& painter) const;

private:
    QFont sized(double pixels, bool bold) const;
    QRectF slot(std::size_t column) const;
    QStringList labelLines(std::size_t column) const;
    void paintColumn(QPainter& painter, std::size_t column) const;
    void paintBar(QPainter& painter, const QRectF& place, double value, const QPen& pen,
        const QBrush& brush) const;

    const AnswerPicture& m_picture;
    QRectF m_area, m_plot;
    QFont m_font;
    bool m_inHall;
    double m_words; ///< pixels
};

} // namespace ringside
