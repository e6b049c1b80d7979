// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "views/charts/tried_figure.h"
#include "views/figure/chart_panel.h"
#include "views/portable/theme/theme.h"

#include <memory>
#include <optional>
#include <utility>
#include <vector>

class QListView;
class QPushButton;
class QStandardItemModel;

namespace ringside {

/// The panel of *Tried*: a list whose rows can be selected, restored and compared.
class TriedPanel : public ChartPanel {
    Q_OBJECT
public:
    explicit TriedPanel(QWidget* parent = nullptr);

    /// Takes a figure of triedFigure().
    void setFigure(const Figure& figure) override;
    void setTheme(const Theme& theme) override;
    /// For the latest rows.
    int heightForRows(qsizetype most) const override;
    /// The rows that are in view, with their names and caption.
    const TriedPicture& visibleRows() const { return m_visible; }

    /// Its owner may place it elsewhere.
    QPushButton* compareButton() const { return m_compare; }

signals:
    void restoreWanted(const ringside::ComparedSetup& setup);
    void comparisonWanted(const std::vector<ringside::Scenario>& settings);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void hideEvent(QHideEvent*) override;

private:
    class Delegate;
    class Key;

    const std::vector<TriedRow>& rows() const { return m_picture->rows(); }
    QFont rowFont() const;
    int rowHeight() const;
    void showVisibleRows();
    void scrollToDisplayed();
    void showRows(const std::vector<TriedRow>& before);
    std::vector<int> selectedRows() const;
    std::vector<Scenario> comparedPair() const;
    void showCompareButton();
    void compare();
    void restore(int row);

    std::shared_ptr<const TriedPicture> m_picture;
    TriedPicture m_visible;
    int m_firstVisible = 0;
    Theme m_colours = Theme::light();
    QStandardItemModel* m_model;
    QListView* m_list;
    QWidget* m_key;
    QPushButton* m_compare;
};

} // namespace ringside
