// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/export/stage_animation.h"
#include "views/widgets/export_form.h"

#include <utility>
#include <vector>

class QCheckBox;
class QComboBox;
class QDoubleSpinBox;
class QLabel;
class QSpinBox;

namespace ringside {

class RunStore;

/// The middle frame of a step's animation, or a null image if it has none. Thread-safe.
QImage previewFrame(const Scenario& scenario, const RoundSlice& slice,
    std::shared_ptr<const FrameAnnotator> annotator, bool dark, bool timeline = false);

/// Exports steps of the displayed run as a video. Frames are rendered on a pool thread.
class VideoExportForm : public ExportForm {
    Q_OBJECT
public:
    /// Steps that `store` no longer holds are read from `runFile`, which may be empty.
    VideoExportForm(WritingBox& box, const RunStore& store, const QString& runFile, Step round,
        double speed, bool dark);

    void choosePath() override;
    void write(const QString& path) override;

private:
    struct Gathered {
        std::vector<RoundSlice> slices;
        QString error;
        std::shared_ptr<const FrameAnnotator> annotator;
    };
    AnimationStyle videoStyle() const;
    void makeForm(Step round, double speed, bool dark);
    void gather();
    void onLoaded(const Gathered& found);
    void showLength();
    void updatePreview();

    const RunStore& m_store;
    QString m_runFile;
    std::pair<int, int> m_range{0, 0}; ///< of the rounds gathered, or under way
    bool m_reading = false;
    std::vector<RoundSlice> m_slices;
    QString m_error; ///< of reading them
    std::shared_ptr<const FrameAnnotator> m_annotator;
    int m_previewRequest = 0; ///< only the latest preview is shown
    QCheckBox* m_timeline = nullptr;
    QLabel* m_preview = nullptr;
    QSpinBox* m_from = nullptr;
    QSpinBox* m_to = nullptr;
    QDoubleSpinBox* m_speed = nullptr;
    QComboBox* m_size = nullptr;
    QComboBox* m_look = nullptr;
};

} // namespace ringside
