// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/baseline.h"

#include <QAbstractButton>

#include <functional>
#include <vector>

namespace ringside {

/// The frame around the baseline's name in a headline. It opens the list of baselines.
class BaselineButton : public QAbstractButton {
    Q_OBJECT
public:
    using Entries = std::function<std::vector<BaselineEntry>()>;

    explicit BaselineButton(QWidget* parent);
    /// They are computed when the list opens.
    void setEntries(Entries entries) { m_entries = std::move(entries); }

signals:
    void chosen(const ringside::BaselineChoice& choice);

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void openList();

    Entries m_entries;
};

} // namespace ringside
