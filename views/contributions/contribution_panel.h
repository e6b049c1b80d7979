// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/contribution_rows.h"

#include <QAbstractTableModel>
#include <QWidget>

class QStackedLayout;
class QTableView;

namespace ringside {

class ChoiceButton;
class ContributionView;
class RunNavigator;

/// The contribution matrix as words, for those who read rather than see it: a row a round, then the
/// number of workers that were ready, then what each worker handed in.
class ContributionTableModel : public QAbstractTableModel {
    Q_OBJECT
public:
    /// `rows` outlive the model.
    explicit ContributionTableModel(const ContributionRows& rows, QObject* parent = nullptr);

    /// The rows have grown, or are another run's.
    void update();
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    const ContributionRows& m_rows;
    int m_shown = 0; ///< rounds
    int m_workers = 0;
};

/// The contribution matrix with a button that turns it into a table of words and back.
class ContributionPanel : public QWidget {
    Q_OBJECT
public:
    /// The navigator outlives the panel.
    explicit ContributionPanel(RunNavigator* navigator, QWidget* parent = nullptr);

    ContributionView* view() const { return m_view; }
    void setTableShown(bool shown);
    bool isTableShown() const;

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeTablePage();

    ContributionView* m_view;
    QStackedLayout* m_faces;
    ContributionTableModel* m_model;
    QTableView* m_table = nullptr;
    ChoiceButton* m_button;
};

} // namespace ringside
