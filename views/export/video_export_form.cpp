// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/export/video_export_form.h"

#include "engine/words/error_text.h"
#include "views/portable/moment/lens_clock.h"
#include "views/widgets/background.h"
#include "views/widgets/decimal_spin_box.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLocale>
#include <QSpinBox>
#include <algorithm>

namespace ringside {

namespace {

constexpr Step maxVideoSteps = 50; ///< the command line has no limit

/// A few frames per step suffice to find one in the middle.
StageAnimation previewAnimation(const std::vector<AnimatedRun>& runs, AnimationStyle style,
    std::shared_ptr<const PresentedLook> look = {}) {
    style.framesPerSecond = 2;
    style.speed = 1;
    return animationOf(runs, style, std::move(look));
}

} // namespace

std::vector<AnimatedRun> animatedRuns(const std::vector<DisplayedRun>& runs) {
    std::vector<AnimatedRun> animated;
    animated.reserve(runs.size());
    for (const DisplayedRun& run : runs) {
        animated.push_back(
            {.file = run.recordPath.toStdString(), .name = run.name, .origin = run.origin});
        if (run.answer && run.store) {
            const PhaseList& phases = run.store->phases();
            animated.back().answer
                = {*run.answer, phases[run.phase()].begin, phases.endOf(run.phase())};
        }
    }
    return animated;
}

QImage previewFrame(std::vector<AnimatedRun> runs, Step step, bool dark) {
    try {
        readAnimatedSteps(runs, step, step);
    } catch (const std::exception&) {
        return {}; // saving reports the error
    }
    const StageAnimation video = previewAnimation(runs, {.dark = dark});
    return video.frames() > 0 ? video.frame(video.frames() / 2) : QImage();
}

VideoExportForm::VideoExportForm(
    WritingBox& box, const std::vector<DisplayedRun>& runs, const AnimationStyle& initial)
    : ExportForm(box)
    , m_slides(initial.stopsOnly) {
    makeForm(initial);
    m_wantedRange.first = m_wantedRange.second
        = int(runs.front().step.value_or(runs.front().firstStep)) + 1;
    setRuns(runs);
}

void VideoExportForm::setRuns(const std::vector<DisplayedRun>& runs) {
    m_runs = animatedRuns(runs);
    m_range = {};
    m_presentedLook.reset();
    ++m_generation;
    const DisplayedRun& run = runs.front();
    m_picture->setEnabled(std::ranges::any_of(
        runs, [](const DisplayedRun& one) { return hasBothPictures(one.scenario, {}); }));
    for (QSpinBox* end : {m_from, m_to}) {
        const QSignalBlocker quiet(end);
        end->setRange(int(run.firstStep) + 1, int(run.lastStep) + 1);
        end->setValue(end == m_from ? m_wantedRange.first : m_wantedRange.second);
        end->setToolTip(
            runs.size() > 1 ? tr("Steps of the first run, %1").arg(run.name) : QString());
    }
    prepare();
}

void VideoExportForm::makeForm(const AnimationStyle& initial) {
    m_preview = new QLabel(this);
    m_preview->setAlignment(Qt::AlignCenter);
    QFormLayout* form = createLayout(m_preview);
    m_from = new QSpinBox(this);
    m_to = new QSpinBox(this);
    for (QSpinBox* end : {m_from, m_to})
        connect(end, &QSpinBox::valueChanged, this, [this] {
            m_wantedRange = {m_from->value(), m_to->value()};
            prepare();
        });
    form->addRow(tr("&From step"), m_from);
    form->addRow(tr("&To step"), m_to);
    if (!m_slides) {
        m_speed = new DecimalSpinBox(this);
        m_speed->setRange(0.01, 100);
        m_speed->setDecimals(2);
        m_speed->setValue(initial.speed);
        m_speed->setPrefix(tr("x "));
        m_speed->setToolTip(tr("1 = default slow-motion speed; 2 = twice as fast"));
        connect(m_speed, &QDoubleSpinBox::valueChanged, this, &VideoExportForm::prepare);
        form->addRow(tr("S&peed"), m_speed);
    }
    m_size = new QComboBox(this);
    m_size->addItem(tr("1280 x 720 px"), QSize(1280, 720));
    m_size->addItem(tr("1920 x 1080 px"), QSize(1920, 1080));
    m_size->addItem(tr("960 x 540 px"), QSize(960, 540));
    m_look = new QComboBox(this);
    m_look->addItems({tr("Light"), tr("Dark")});
    m_look->setCurrentIndex(initial.dark ? 1 : 0);
    form->addRow(tr("Si&ze"), m_size);
    form->addRow(tr("Sty&le"), m_look);
    m_picture = new QComboBox(this);
    m_picture->addItems({tr("Network"), tr("Values"), tr("Values, if they have numbers")});
    m_picture->setCurrentIndex(int(initial.picture));
    form->addRow(tr("Pi&cture"), m_picture);
    m_timeline = new QCheckBox(tr("&Include the timeline"), this);
    form->addRow(m_timeline);
    connect(m_timeline, &QCheckBox::toggled, this, &VideoExportForm::prepare);
    m_presented = new QCheckBox(tr("Show the &result and the charts"), this);
    m_presented->setToolTip(tr("As when presenting. Slides then have one per stage of the step, "
                               "instead of one per hop."));
    m_presented->setChecked(initial.presented);
    form->addRow(m_presented);
    const auto restyle = [this] {
        m_presentedLook.reset();
        prepare();
    };
    connect(m_presented, &QCheckBox::toggled, this, restyle);
    for (QComboBox* list : {m_size, m_look, m_picture})
        connect(list, &QComboBox::currentIndexChanged, this, restyle);
}

AnimationStyle VideoExportForm::videoStyle() const {
    AnimationStyle style;
    style.pixels = m_size->currentData().toSize();
    style.speed = m_speed ? m_speed->value() : 1;
    style.dark = m_look->currentIndex() == 1;
    style.stopsOnly = m_slides;
    style.timeline = m_timeline->isChecked();
    style.presented = m_presented->isChecked();
    style.picture = Picture(m_picture->currentIndex());
    return style;
}

/// Reads the chosen steps and renders the preview, one job at a time.
void VideoExportForm::prepare() {
    m_outdated = m_preparing;
    if (m_to->value() < m_from->value())
        return setStatus(tr("The last step must not be before the first."), false);
    if (m_to->value() - m_from->value() >= maxVideoSteps)
        return setStatus(tr("Select at most %1 steps.").arg(maxVideoSteps), false);
    const std::pair range(m_from->value(), m_to->value());
    if (range != m_range || (m_presented->isChecked() && !m_presentedLook))
        setStatus(tr("Loading steps …"), false);
    if (std::exchange(m_preparing, true))
        return;
    const auto work = [runs = m_runs, range, reads = range != m_range, style = videoStyle(),
                          look = m_presentedLook] {
        Prepared prepared{.runs = runs};
        try {
            if (reads)
                readAnimatedSteps(prepared.runs, range.first - 1, range.second - 1);
            readAnimatedResult(prepared.runs, style.presented);
            if (style.presented && !look)
                return prepared;
            const StageAnimation video = previewAnimation(prepared.runs, style, look);
            prepared.frames = video.frames();
            if (video.frames() > 0) // within the first step
                prepared.preview
                    = video.frame(video.frames() / (range.second - range.first + 1) / 2);
        } catch (const std::exception& error) {
            prepared.error = errorText(error);
        }
        return prepared;
    };
    inBackground(this, work, [this, range, generation = m_generation](const Prepared& prepared) {
        m_preparing = false;
        if (generation != m_generation)
            return prepare();
        if (m_runs.back().result != prepared.runs.back().result)
            m_presentedLook.reset();
        m_runs = prepared.runs;
        m_range = prepared.error.isEmpty() ? range : std::pair(0, 0);
        if (!m_presentedLook && prepared.error.isEmpty()) { // charts need this thread
            m_presentedLook = lookOf(m_runs, videoStyle());
            m_outdated = m_outdated || m_presentedLook;
        }
        m_outdated ? prepare() : onPrepared(prepared);
    });
}

void VideoExportForm::onPrepared(const Prepared& prepared) {
    m_frame = prepared.preview;
    showPreview();
    if (!prepared.error.isEmpty())
        return setStatus(prepared.error, false);
    if (prepared.frames == 0)
        return setStatus(tr("No messages are loaded for these steps."), false);
    if (m_slides)
        return setStatus((m_presented->isChecked() ? tr("Slides in the PDF: %1")
                                                   : tr("Slides in the PDF, one per hop: %1"))
                .arg(prepared.frames));
    LensSettings lens;
    lens.factor = m_speed->value();
    double seconds = 0;
    for (const RoundSlice& slice : m_runs.front().slices)
        seconds += LensClock(slice, lens).duration();
    QString status = tr("Duration: %1 s, including fast-forwards and pauses")
                         .arg(QLocale().toString(seconds, 'f', 1));
    if (!animationEndings().contains(QStringLiteral("mp4")))
        status += u'\n'
            + tr("ffmpeg is not installed, so only PNG frames can be saved, not MP4 or GIF.");
    setStatus(status);
}

void VideoExportForm::showPreview() {
    if (m_frame.isNull())
        return m_preview->clear();
    const double ratio = devicePixelRatioF();
    QPixmap pixmap = QPixmap::fromImage(
        m_frame.scaled(m_preview->size() * ratio, Qt::KeepAspectRatio, Qt::SmoothTransformation));
    pixmap.setDevicePixelRatio(ratio);
    m_preview->setPixmap(pixmap);
}

void VideoExportForm::resizeEvent(QResizeEvent* event) {
    ExportForm::resizeEvent(event);
    showPreview();
}

void VideoExportForm::choosePath() {
    if (m_slides)
        return askForPath(tr("Save slides"), {tr("Slides (*.pdf)")}, QStringLiteral("slides"));
    QStringList filters;
    if (animationEndings().contains(QStringLiteral("mp4")))
        filters << tr("Video (*.mp4)") << tr("Animated GIF (*.gif)");
    filters << tr("Image sequence (*.png)");
    askForPath(tr("Save animation"), filters, QStringLiteral("animation"));
}

void VideoExportForm::write(const QString& path) {
    AnimationStyle style = videoStyle();
    style.stopsOnly = m_slides || path.endsWith(QStringLiteral(".pdf"), Qt::CaseInsensitive);
    const auto work = [runs = m_runs, first = m_from->value() - 1, last = m_to->value() - 1, style,
                          look = m_presentedLook, path](const WritingBox::GoesOn& goesOn) mutable {
        try {
            readAnimatedSteps(runs, first, last);
            readAnimatedResult(runs, false);
        } catch (const std::exception& error) {
            return errorText(error);
        }
        const StageAnimation video = animationOf(runs, style, look);
        return writeAnimation(video, path, [&](qsizetype frames) {
            return goesOn(double(frames) / double(std::max<qsizetype>(1, video.frames())));
        });
    };
    box().write(path, work);
}

} // namespace ringside
