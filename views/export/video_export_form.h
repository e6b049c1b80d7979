// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/export/animated_runs.h"
#include "views/export/stage_animation.h"
#include "views/session/displayed_run.h"
#include "views/widgets/export_form.h"

#include <utility>
#include <vector>

class QCheckBox;
class QComboBox;
class QDoubleSpinBox;
class QLabel;
class QSpinBox;

namespace ringside {

/// The runs on screen, as readAnimatedSteps() takes them.
std::vector<AnimatedRun> animatedRuns(const std::vector<DisplayedRun>& runs);
/// The middle frame of a step of the first run, or a null image if it cannot be read. Blocks.
QImage previewFrame(std::vector<AnimatedRun> runs, Step step, bool dark);

/// Exports steps of the displayed runs, side by side, as a video or as slides. It reads their files
/// and renders the frames on a pool thread.
class VideoExportForm : public ExportForm {
    Q_OBJECT
public:
    /// The steps are those of the first of `runs`, which all have steps. Of `initial`, it takes the
    /// speed, the theme, the look, and whether to make slides.
    VideoExportForm(
        WritingBox& box, const std::vector<DisplayedRun>& runs, const AnimationStyle& initial);

    /// The options stay, and so do typed steps as far as the first run has them.
    void setRuns(const std::vector<DisplayedRun>& runs);

    void choosePath() override;
    void write(const QString& path) override;

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    /// What the pool thread has read and rendered.
    struct Prepared {
        std::vector<AnimatedRun> runs;
        QString error;
        QImage preview;
        qsizetype frames = 0;
    };
    AnimationStyle videoStyle() const;
    void makeForm(const AnimationStyle& initial);
    void prepare();
    void onPrepared(const Prepared& prepared);
    void showPreview();

    bool m_slides;
    std::vector<AnimatedRun> m_runs;
    std::pair<int, int> m_range{0, 0}; ///< of the steps that m_runs hold
    std::pair<int, int> m_wantedRange{0, 0}; ///< as typed, or else as the form opened
    int m_generation = 0; ///< of m_runs
    bool m_preparing = false, m_outdated = false; ///< an option has changed meanwhile
    std::shared_ptr<const PresentedLook> m_presentedLook; ///< null while it is out of date
    QImage m_frame;
    QCheckBox* m_presented = nullptr;
    QComboBox* m_picture = nullptr;
    QCheckBox* m_timeline = nullptr;
    QLabel* m_preview = nullptr;
    QSpinBox* m_from = nullptr;
    QSpinBox* m_to = nullptr;
    QDoubleSpinBox* m_speed = nullptr; ///< null for slides
    QComboBox* m_size = nullptr;
    QComboBox* m_look = nullptr;
};

} // namespace ringside
