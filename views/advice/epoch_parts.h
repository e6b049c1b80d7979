// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"
#include "views/scenario/forecast.h"

#include <QWidget>

namespace ringside {

/// Where the time of an epoch goes: computing, the network, waiting for the slowest; a bar with the
/// patterns of the lanes and a number under each part.
class EpochParts : public QWidget {
    Q_OBJECT
public:
    using QWidget::QWidget;
    void setForecast(const std::optional<Forecast>& forecast, const Theme& theme);
    QSize sizeHint() const override { return {420, 23 + 3 * fontInfo().pixelSize()}; }
    QSize minimumSizeHint() const override { return {220, 23 + 3 * fontInfo().pixelSize()}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    std::optional<Forecast> m_forecast;
    Theme m_theme = Theme::light();
};

} // namespace ringside
