// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/library/library_entry.h"
#include "views/compare/comparison.h"
#include "views/portable/theme/theme.h"

#include <QWidget>

class QBoxLayout;
class QLabel;
class QMenu;
class QPushButton;

namespace ringside {

/// One button per variant, whose menu changes it, and one that adds a variant.
class VariantBar : public QWidget {
    Q_OBJECT

public:
    explicit VariantBar(const Comparison& comparison);

    void setTheme(const Theme& theme);
    /// The saved runs to offer, newest first.
    void setLibrary(const std::vector<LibraryEntry>& runs) { m_library = runs; }
    /// Also reads the variants again.
    void setShowsStatus(bool shown);

signals:
    void edited(const std::vector<ringside::Variant>& variants);
    void failed(const QString& error);

private:
    struct Slot {
        QWidget* widget;
        QPushButton* button;
        QLabel* status;
    };
    void refresh();
    void addSlot();
    void fillMenu(QMenu* menu, std::size_t index);
    void addPhaseMenu(QMenu* menu, std::size_t index);
    void addSettingMenus(QMenu* menu, std::size_t index);
    void addSourceMenus(QMenu* menu, std::size_t index);
    void edit(std::size_t index, const std::function<void(Scenario&)>& change);
    void replace(std::size_t index, const Variant& variant);
    void showAllSettings(std::size_t index);
    void usePython(std::size_t index, const QString& path);
    void askForFile(const QString& title, const QString& filter,
        const std::function<void(const QString&)>& use);
    QString statusText(std::size_t index) const;

    const Comparison& m_comparison;
    Theme m_theme = Theme::light();
    std::vector<LibraryEntry> m_library;
    std::vector<Slot> m_slots;
    bool m_showsStatus = true;
    QBoxLayout* m_row;
    QPushButton* m_add;
};

} // namespace ringside
