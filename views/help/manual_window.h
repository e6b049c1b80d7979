// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QDialog>

namespace ringside {

/// Shows the manual (resources/docs), which is built into the program.
class ManualWindow : public QDialog {
    Q_OBJECT
public:
    explicit ManualWindow(QWidget* parent = nullptr);
    /// `page` is relative to resources/docs.
    void showPage(const QString& page);
};

} // namespace ringside
