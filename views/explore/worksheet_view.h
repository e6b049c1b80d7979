// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QScrollArea>

#include <vector>

class QGridLayout;
class QLabel;

namespace ringside {

struct Layout;

/// The textbook values of a transformer's layout beside Ringside's.
class WorksheetView : public QScrollArea {
    Q_OBJECT
public:
    explicit WorksheetView(QWidget* parent = nullptr);

    void showLayout(const Layout& layout);

private:
    void setRow(int row, const QStringList& texts);

    QGridLayout* m_grid;
    std::vector<QLabel*> m_cells; ///< row by row
};

} // namespace ringside
