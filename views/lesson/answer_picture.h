// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"
#include "views/portable/lesson/answer_data.h"

#include <QFont>
#include <QPainter>

#include <optional>
#include <vector>

namespace ringside {

/// A value with the picture's unit.
QString valueText(const AnswerPicture& picture, double value);
/// The shortest form, for an axis: "4 s".
QString tickText(const AnswerPicture& picture, double value);
/// All values, for screen readers.
QString accessibleText(const AnswerPicture& picture);

/// Draws it at its place, on the window, or large for a hall: then only columns, marks and letters
/// are there, and `hallWords` is their height in pixels.
class AnswerPainter {
public:
    AnswerPainter(
        const AnswerPicture& picture, const QRectF& area, QFont font, double hallWords = 0);

    void paint(QPainter& painter) const;
    const QRectF& plot() const { return m_plot; }
    QPointF placeOf(std::size_t column, double value) const;
    /// The option whose letter is at this point.
    std::optional<std::size_t> optionAt(const QPointF& point) const;
    /// The column that a learner draws at this point.
    std::optional<std::size_t> columnAt(const QPointF& point) const;
    double valueAt(double y) const;

private:
    using Value = std::optional<double> AnswerColumn::*;
    struct Series {
        Value value;
        QPen pen;
        bool filled;
    };
    bool inHall() const { return m_hallWords > 0; }
    /// Beside each mark, also of the last column.
    bool tellsValues() const { return m_picture.options.empty() && m_picture.curves.empty(); }
    QFont sized(double pixels, bool bold = false) const;
    void placeAudienceAxis();
    void paintAudienceAxis(QPainter& painter) const;
    void placeColumns();
    void placeOptions();
    void placeCurves();
    double besidePlot() const;
    void paintAxes(QPainter& painter) const;
    void paintLabels(QPainter& painter) const;
    void paintLine(QPainter& painter, const Series& series) const;
    void paintMarks(QPainter& painter, const Series& series) const;
    void paintValue(QPainter& painter, std::size_t column, Value value) const;
    void paintOption(QPainter& painter, std::size_t option) const;
    void paintCurves(QPainter& painter) const;
    void paintLetter(
        QPainter& painter, const QPointF& middle, const QString& letter, const QColor& fill) const;

    const AnswerPicture& m_picture;
    QRectF m_area, m_plot;
    QRectF m_axisTitle; ///< on the audience screen; empty until there is a result
    std::vector<double> m_ticks; ///< values on that axis
    QFont m_font;
    double m_hallWords;
    double m_words, m_letter, m_mark, m_line; ///< pixels: text, radius of a letter's disc, marks
    std::vector<double> m_columns; ///< x of each
    std::vector<QPointF> m_options, m_curves; ///< middle of each letter
    std::vector<QPointF> m_curvePlaces; ///< what the letters of curves stand for
};

} // namespace ringside
