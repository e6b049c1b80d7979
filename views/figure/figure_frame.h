// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"

#include <QPainter>

namespace ringside {

class FigureChart;

/// The texts around the plot of a file, if its style asks for them: title, caption and stamps.
/// Every text is broken into as many lines as the width asks for; nothing is cut.
class FigureFrame {
public:
    explicit FigureFrame(const FigureChart& chart);

    double above() const; ///< pixels above the plot
    double below() const; ///< pixels below the axis labels
    void paint(QPainter& painter) const;

private:
    const FigureChart& m_chart;
    double m_line; ///< height of text
    double m_width;
    QStringList m_title, m_subtitle, m_caption, m_stamps;
    bool m_subtitleBeside = false;
};

/// Lines of at most `width` pixels, broken at `separator`; a piece that is wider stands alone.
QStringList brokenLines(
    const QFont& font, const QString& text, double width, const QString& separator);
/// The least width at which words need no more lines than at `widest`: their lines are about
/// equally long then.
double balancedWidth(const QFont& font, const QString& text, double widest);

} // namespace ringside
