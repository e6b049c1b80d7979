// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/trace/phases.h"
#include "views/portable/moment/frame_annotator.h"
#include "views/portable/moment/round_slice.h"
#include "views/portable/moment/stage_index.h"
#include "views/portable/theme/theme.h"

#include <QFont>
#include <QImage>
#include <QSize>
#include <QString>

#include <functional>
#include <memory>
#include <vector>

class QPainter;

namespace ringside {

struct LearningScene;
class PresentedLook;
class TimelinePicture;

struct AnimationStyle {
    QSize pixels{1280, 720}; ///< even numbers; 160 to 3840 each way
    int framesPerSecond = 25; ///< GIF counts in 1/100 s: 25 and 50 come out exact
    double speed = 1; ///< of the lens' slow motion, as the slider of the window: 2 = twice as fast
    bool dark = false;
    bool stopsOnly = false; ///< one frame per stop, for slides
    bool timeline = false; ///< below the animation
    bool presented = false; ///< like the presented Run or Compare tab; see PresentedLook
    Picture picture = Picture::Automatic;
};

/// Rounds of a run as a row of pictures of the stage, on the clock of the playback: the same slow
/// motion, folds and holds as in the window. It may be made and painted on any thread.
class StageAnimation {
public:
    /// `name`: by default that of the architecture.
    StageAnimation(const Scenario& scenario, std::vector<RoundSlice> rounds,
        std::shared_ptr<const FrameAnnotator> annotator, const AnimationStyle& style,
        const QString& name = {});

    /// Adds a run to the right. Each frame shows it at this run's cluster time plus `offset`, so
    /// `rounds` should cover that time. Does nothing without rounds.
    void addBeside(const Scenario& scenario, std::vector<RoundSlice> rounds,
        std::shared_ptr<const FrameAnnotator> annotator, const QString& name = {},
        Time offset = {});

    /// Above the title, in the frames from `from` to `until`.
    void setHeadline(const QString& headline, Time from, Time until);
    /// In place of headline and title. Slides then have one stop per stage of a step, twelve at
    /// most, and end with the result. Call it after addBeside().
    void present(std::shared_ptr<const PresentedLook> look);

    qsizetype frames() const { return qsizetype(m_moments.size()); }
    double seconds() const { return double(frames()) / m_style.framesPerSecond; }
    const AnimationStyle& style() const { return m_style; }
    /// Program, set-up, seed and rounds, for the film's file.
    QString source() const;
    /// The cluster time that a frame shows.
    Time moment(qsizetype frame) const { return m_moments[std::size_t(frame)].at; }
    /// The run's name and the settings in effect, shown above a frame.
    QString title(qsizetype frame = 0) const;
    /// The runs to the right, with the same frames.
    const std::vector<StageAnimation>& beside() const { return m_beside; }
    /// What a frame shows, with all its labels.
    StageFrame content(qsizetype frame) const;
    QImage frame(qsizetype frame) const;
    /// The same on any device, in the coordinates of style().pixels.
    void paint(QPainter& painter, qsizetype frame) const;

private:
    struct Moment {
        std::size_t round;
        Time at;
        QString badge;
        Time ofLearning = {}; ///< in the scene that replaces the steps
        QString caption = {}; ///< in place of the frame's own
    };
    struct Round {
        RoundSlice slice;
        SliceIndex index;
        std::vector<Time> hops; ///< for slides: the stops with a payload in transit
    };
    void addRound(RoundSlice slice);
    void playLearning(const LearningScene&);
    void keepOneStopPerStage();
    bool followOnePush();
    void followMoments();
    void paintPresented(QPainter& painter, qsizetype frame) const;
    double paintHeadline(QPainter& painter, qsizetype frame) const;
    void addStops(const StageAnimation& other);
    void nameHop(StageFrame& frame, const Round& round) const;
    double paintTitle(QPainter& painter, qsizetype frame, double width, int lines) const;
    Moment momentAt(Time time) const;
    /// This run's part of a frame. `look` may be null.
    void paintPanel(QPainter& painter, qsizetype frame, QSizeF size, int titleLines,
        const PresentedLook* look) const;

    Scenario m_scenario;
    QString m_name;
    PhaseList m_phases;
    Time m_offset; ///< of a run beside another: its time minus the other's
    std::shared_ptr<const FrameAnnotator> m_annotator;
    SceneContext m_context; ///< the annotator's, with the picture and its simulated steps
    AnimationStyle m_style;
    QFont m_font;
    QString m_headline;
    Time m_headlineFrom, m_headlineUntil;
    std::shared_ptr<const PresentedLook> m_look;
    bool m_endsWithResult = false;
    std::vector<Round> m_rounds;
    std::vector<Moment> m_moments;
    std::vector<StageAnimation> m_beside;
    std::shared_ptr<const TimelinePicture> m_timeline; ///< null if it is not shown
};

/// Reads what labels the frames of a run. Throws FileError.
std::shared_ptr<const FrameAnnotator> readAnnotator(const std::string& runFile);

/// Told how many frames are done; false = stop.
using AnimationProgress = std::function<bool(qsizetype done)>;

/// The endings that can be written here, without a dot: png and pdf always, gif and mp4 with
/// ffmpeg.
QStringList animationEndings();
/// Writes by the ending: .mp4 and .gif through ffmpeg; .png as NAME-0001.png, ... one a frame;
/// .pdf with one vector page per frame. Any thread. Returns what went wrong, empty when all is well
/// or it was stopped; then, and when it was stopped, no part of a film stays behind.
QString writeAnimation(
    const StageAnimation& animation, const QString& path, const AnimationProgress& progress);

} // namespace ringside
