// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/setup/layout_table.h"
#include "views/portable/theme/theme.h"
#include "views/widgets/latest_job.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace ringside {

class Headline;
class LayoutsControls;
class LayoutsTable;
class RunResults;
class WhatIfModel;
class WorksheetView;
struct Figure;

struct LayoutRanking {
    Setup setup;
    LayoutQuery query;
    LayoutReport report;
    std::vector<Fault> errors;
};

/// Which data x pipeline x tensor layouts of the workers fit into memory, and where their time
/// goes. Choosing a row gives the setup that layout.
class LayoutsPage : public QWidget {
    Q_OBJECT
public:
    LayoutsPage(WhatIfModel& model, const RunResults& results);

    void showSetup(const Setup& setup);
    void setTheme(const Theme& theme);

    bool pending() const { return m_search.busy(); }
    /// The row of the setup. Null while the search runs, or if it has none.
    const Layout* current() const;
    /// The best possible layout other than that, or null.
    const Layout* rival() const;
    QString stateText() const;
    /// What the times rest on.
    QString assumptionText() const;
    /// Of the memory and the step times; none without layouts.
    std::vector<Figure> figures() const;

signals:
    /// current() or pending() has changed.
    void changed();

protected:
    void showEvent(QShowEvent*) override { search(); }
    void hideEvent(QHideEvent*) override { m_search.cancel(); }

private:
    void connectParts();
    void findCurrent();
    void search();
    void showResult();
    void showCurrent();
    void choose(int row);
    /// Both return why the value is refused; empty if it is not.
    QString setGlobalBatch(int samples);
    QString setMeasuredStep(const QString& text);

    WhatIfModel& m_model;
    const RunResults& m_results;
    std::optional<Setup> m_setup;
    LayoutRanking m_ranking;
    LayoutTable m_rows;
    std::size_t m_current = 0; ///< in the report's rows, or their number
    Theme m_theme = Theme::light();
    LatestJob m_search;
    Headline* m_headline;
    QLabel *m_answer, *m_error;
    LayoutsControls* m_controls;
    LayoutsTable* m_table;
    WorksheetView* m_worksheet;
    QPushButton *m_offer, *m_why;
};

} // namespace ringside
