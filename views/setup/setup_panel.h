// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/setup/choices.h"
#include "views/session/edit_check.h"

#include <QFrame>

#include <utility>

class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;
class QVBoxLayout;

namespace ringside {

class Measurements;
class FieldEditor;
class MoreSettings;
class PredictionBox;
class ValueSlider;

/// The settings drawer: a search field, the prediction, common settings and then all others.
/// Edits leave as a whole scenario; the panel shows whatever it is given.
class SetupPanel : public QFrame {
    Q_OBJECT
public:
    explicit SetupPanel(QWidget* parent = nullptr);

    /// Shows a scenario and its prediction.
    void setScenario(const Scenario& scenario, const Measurements& measurements);
    const Scenario& scenario() const { return m_scenario; }
    /// An edit is refused if its preview has an error.
    void setPreview(EditPreview preview) { m_preview = std::move(preview); }
    /// Opens all settings with the cursor in their search, which looks for `words`.
    void openSearch(const QString& words = {});
    MoreSettings* moreSettings();
    /// Creates a few editors of moreSettings() in advance. False when all exist.
    bool preloadStep();
    /// Whether a run could start with what is set.
    bool runnable() const { return m_runnable; }

signals:
    void edited(const ringside::Scenario& scenario);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void addFact(QVBoxLayout* column, const char* path);
    void makeControls(QVBoxLayout* column);
    void makeFacts(QVBoxLayout* column);
    void connectControls();
    void makeMore(QVBoxLayout* column);
    void setMoreShown(bool shown);
    void showMore();
    void showBatch();
    void showFacts();
    void showFaults();
    EditPreview fieldPreview() const;

    EditPreview m_preview = std::identity();
    Scenario m_scenario;
    bool m_runnable = true;
    QLineEdit* m_search;
    QWidget* m_basics; ///< hidden during a search
    QScrollArea* m_scroll;
    QLabel* m_modelSize = nullptr;
    ValueSlider* m_batch = nullptr;
    QLabel* m_data = nullptr;
    std::vector<FieldEditor*> m_facts;
    QPushButton* m_moreButton = nullptr;
    MoreSettings* m_more = nullptr; ///< made when first asked for
    QVBoxLayout* m_morePlace = nullptr;
    QLabel* m_note;
    PredictionBox* m_prediction;
};

} // namespace ringside
