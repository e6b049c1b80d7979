// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/widgets/export_form.h"

#include <QDialog>

#include <array>
#include <functional>

class QStackedWidget;
class QTabBar;

namespace ringside {

enum class ExportKind { Chart, Data, Video, Slides, Page };

/// The export dialog: one tab per ExportKind and one Save button. Forms are created on first use.
class ExportDialog : public QDialog {
    Q_OBJECT
public:
    /// Returns why a kind cannot be exported now, or an empty string.
    using Check = std::function<QString(ExportKind)>;
    using Factory = std::function<ExportForm*(ExportKind, WritingBox&)>;

    ExportDialog(Check check, Factory factory, QWidget* parent = nullptr);

    void select(ExportKind kind);
    /// Deletes forms, with what the user has entered. Call refresh() or select() afterwards.
    void discard(std::initializer_list<ExportKind> kinds);
    /// Shows the current tab's form, or why it is unavailable.
    void refresh();
    /// The current form; null if its kind is unavailable.
    ExportForm* form() const;
    /// Null if it has not been created, or its kind is unavailable.
    ExportForm* form(ExportKind kind) const;
    bool isChoosingFile() const;

private:
    Check m_check;
    Factory m_factory;
    QTabBar* m_tabs;
    QStackedWidget* m_stack;
    QLabel* m_reason;
    WritingBox* m_box;
    std::array<ExportForm*, 5> m_forms{};
};

} // namespace ringside
