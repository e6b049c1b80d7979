// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/setup/layout_table.h"
#include "views/portable/theme/theme.h"

#include <QWidget>

namespace ringside {

class ResultTableView;
class StackedBarKey;

/// A possible layout as a headline words it.
struct LayoutSummary {
    QString name, memory, speed;
};
LayoutSummary layoutSummary(const Layout&);

/// The rows of a ranking, each with a memory bar and a time bar, and the keys of the bars.
class LayoutsTable : public QWidget {
    Q_OBJECT
public:
    explicit LayoutsTable(QWidget* parent = nullptr);

    /// Marks and selects the row of `current`, which may be null.
    void setLayouts(const LayoutReport&, const LayoutTable&, const Layout* current, const Theme&);

signals:
    /// By a click or with Enter.
    void chosen(int row);

private:
    ResultTableView* m_view;
    StackedBarKey *m_memoryKey, *m_timeKey;
};

} // namespace ringside
