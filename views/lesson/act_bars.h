// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"

#include <QStringList>
#include <QWidget>

namespace ringside {

/// The parts of a lesson, each a bar that fills up, with its name above it if it has one.
class ActBars : public QWidget {
    Q_OBJECT
public:
    explicit ActBars(QStringList names, QWidget* parent = nullptr);

    void setTheme(const Theme& theme, const QColor& hue);
    /// The parts before `current` are over; of that one this share.
    void setProgress(int current, double share);
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    QFont nameFont(bool bold) const;
    bool isPlain() const { return m_names.value(0).isEmpty(); }
    int gap() const;

    QStringList m_names;
    Theme m_theme = Theme::light();
    QColor m_hue;
    int m_current = 0;
    double m_share = 0;
};

} // namespace ringside
