// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "views/session/edit_check.h"

#include <QWidget>

#include <vector>

class QLabel;

namespace ringside {

class FieldEditor;

/// Every field of the scenario, found by name. Without a search those that act now; with one also
/// those that do not, locked, with the reason.
class MoreSettings : public QWidget {
    Q_OBJECT
public:
    explicit MoreSettings(EditPreview preview = std::identity(), QWidget* parent = nullptr);

    void show(const Scenario& scenario);
    void search(const QString& words);
    const std::vector<FieldEditor*>& editors();
    /// Creates up to `count` editors before they are needed. False when all exist.
    bool addEditors(std::size_t count);

signals:
    void edited(const ringside::Scenario& scenario);

private:
    void filter();

    EditPreview m_preview;
    Scenario m_scenario;
    QString m_query;
    QLabel* m_nothing;
    std::vector<FieldEditor*> m_editors;
    std::vector<QLabel*> m_headings; ///< one a section
};

} // namespace ringside
