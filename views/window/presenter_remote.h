// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/window/workbench.h"

namespace ringside {

class CompareTab;

/// Page Down and Page Up, which a presenter remote sends. They move between the stops of the
/// animation wherever the focus is, and never change a setting. Text and lists still scroll.
class PresenterRemote : public QObject {
    Q_OBJECT
public:
    PresenterRemote(Workbench& bench, CompareTab* compare);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    Workbench& m_bench;
    CompareTab* m_compare;
};

} // namespace ringside
