// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"

#include <QTabBar>

namespace ringside {

/// The main window's four tabs. They stand at the left edge because a projector has less height
/// to spare than width.
class TabRail : public QTabBar {
    Q_OBJECT
public:
    explicit TabRail(QWidget* parent = nullptr);
    void setTheme(const Theme& theme);

protected:
    QSize tabSizeHint(int index) const override;
    QSize minimumTabSizeHint(int index) const override { return tabSizeHint(index); }
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    Theme m_theme = Theme::light();
};

} // namespace ringside
