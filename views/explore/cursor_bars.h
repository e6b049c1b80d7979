// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"
#include "views/portable/whatif/curves.h"

#include <QWidget>

#include <array>

namespace ringside {

/// One bar per curve at the slider's value: where its time goes, or how much memory it needs.
class CursorBars : public QWidget {
    Q_OBJECT
public:
    CursorBars();

    void setCursorPoints(const std::optional<WhatIfCurves>& cursor);
    void setTheme(const Theme& theme);
    /// "At 8 workers, per epoch".
    const QString& title() const { return m_title; }
    /// The title and the rows, for screen readers.
    QString text() const;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Row {
        QString name, value;
        std::array<double, 2> parts{}; ///< computing and the rest; memory is the first
    };
    Row rowOf(const WhatIfCurves&, const Curve&, bool perEpoch) const;
    QStringList partNames() const;
    void paintKey(QPainter&, double top) const;

    QString m_title;
    std::vector<Row> m_rows;
    bool m_showsTime = true;
    Theme m_theme = Theme::light();
};

} // namespace ringside
