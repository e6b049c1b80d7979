// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/layouts.h"
#include "views/portable/theme/theme.h"
#include "views/widgets/latest_job.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QPushButton;

namespace ringside {

class QuantitySlider;
class ResultTableView;

struct LayoutRanking {
    Setup setup;
    std::optional<double> memoryLimit;
    std::vector<Layout> layouts;
    std::vector<Fault> errors;
};

/// The data x pipeline x tensor layouts of the workers, ranked by step time under a memory limit.
class LayoutsPage : public QWidget {
    Q_OBJECT
public:
    explicit LayoutsPage(QWidget* parent = nullptr);

    void showSetup(const Setup& setup);
    void setTheme(const Theme& theme);
    bool pending() const { return m_search.busy(); }
    /// Null while the search runs, or if no possible layout is selected.
    const Layout* selected() const;
    /// What the buttons that adopt a scenario apply to.
    QString selectionText() const;

signals:
    /// The selection or pending() has changed.
    void changed();
    void animationWanted(const ringside::Setup& setup);

protected:
    void showEvent(QShowEvent*) override { search(); }
    void hideEvent(QHideEvent*) override { m_search.cancel(); }

private:
    void search();
    void showResult();
    void showSelection();

    std::optional<Setup> m_setup;
    LayoutRanking m_ranking;
    LatestJob m_search;
    QLabel* m_answer;
    QLabel* m_dropped;
    QCheckBox* m_limited;
    QuantitySlider* m_limit;
    ResultTableView* m_table;
    QPushButton* m_animate;
};

} // namespace ringside
