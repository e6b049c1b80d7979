// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"

class QFont;
class QPainter;

namespace ringside {

struct Theme;

/// The plot of a figure that a panel's own painter draws, such as the timeline. It owns its data.
class FigurePicture {
public:
    virtual ~FigurePicture() = default;
    /// `names` is Figure::pictureNames, which the user may have changed.
    virtual void paint(QPainter&, const QRectF& area, const Theme&, const QFont&,
        const QStringList& names) const = 0;
    /// In pixels, for text that is 11 pixels high.
    virtual double preferredHeight() const = 0;
    /// The marks that it draws at this width, besides those of Figure::legend.
    virtual std::vector<FigureLegend> legend(double /*width*/) const { return {}; }
    virtual FigureTable table(const QStringList& names) const = 0;
    /// See figureResult().
    virtual QString result(const QStringList& names) const = 0;
};

} // namespace ringside
