// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/setup/link_speed.h"

#include <QLabel>
#include <QToolButton>

namespace ringside {

/// The part of a link's popover that sets the bandwidth at each of its ends.
class LinkSpeedButtons : public QWidget {
    Q_OBJECT
public:
    explicit LinkSpeedButtons(QWidget* parent);
    /// Hidden without any.
    void setEnds(std::vector<LinkEnd> ends, int workers);

signals:
    void chosen(int node, double bitsPerS);

private:
    struct Row {
        QLabel* name = nullptr;
        std::array<QToolButton*, 3> speeds{};
    };
    std::array<Row, 2> m_rows;
    std::vector<LinkEnd> m_ends;
};

} // namespace ringside
