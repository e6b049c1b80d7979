// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/export/video_export_form.h"

#include "engine/record/round_reader.h"
#include "views/portable/moment/lens_clock.h"
#include "views/portable/moment/run_store.h"
#include "views/widgets/background.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QFileInfo>
#include <QFormLayout>
#include <QLabel>
#include <QLocale>
#include <QSpinBox>

namespace ringside {

namespace {
constexpr QSize videoPreviewSize(720, 405);
constexpr Step maxVideoSteps = 50; ///< the command line has no limit

/// Reads the empty slices from the run file. Returns an error message, or an empty string.
QString readRounds(const QString& runFile, const Scenario& scenario, Step first,
    std::vector<RoundSlice>& slices, std::shared_ptr<const FrameAnnotator>& annotator) {
    try {
        if (!annotator)
            annotator = readAnnotator(runFile.toStdString());
        RoundReader reader(runFile.toStdString(), scenario);
        for (std::size_t i = 0; i < slices.size(); ++i)
            if (slices[i].empty())
                slices[i] = roundFromFile(reader, scenario, first + Step(i));
    } catch (const std::exception& error) {
        return QString::fromUtf8(error.what());
    }
    return {};
}

} // namespace

QImage previewFrame(const Scenario& scenario, const RoundSlice& slice,
    std::shared_ptr<const FrameAnnotator> annotator, bool dark, bool timeline) {
    const StageAnimation video(scenario, {slice}, std::move(annotator),
        {.framesPerSecond = 2, .dark = dark, .timeline = timeline});
    return video.frames() > 0 ? video.frame(video.frames() / 2) : QImage();
}

VideoExportForm::VideoExportForm(WritingBox& box, const RunStore& store, const QString& runFile,
    Step round, double speed, bool dark)
    : ExportForm(box)
    , m_store(store)
    , m_runFile(runFile) {
    if (runFile.isEmpty())
        m_annotator = std::make_shared<FrameAnnotator>(store.scenario());
    makeForm(round, speed, dark);
    showLength();
}

void VideoExportForm::makeForm(Step round, double speed, bool dark) {
    m_from = new QSpinBox(this);
    m_to = new QSpinBox(this);
    const bool whole = !m_runFile.isEmpty() && !m_store.rounds().empty();
    const Step oldest = whole ? m_store.rounds().front().step : m_store.oldestRound().value_or(0),
               newest = m_store.newestRound().value_or(0);
    for (QSpinBox* end : {m_from, m_to}) {
        end->setRange(int(oldest) + 1, int(std::max(oldest, newest)) + 1);
        end->setValue(int(round) + 1);
        connect(end, &QSpinBox::valueChanged, this, &VideoExportForm::showLength);
    }
    m_speed = new QDoubleSpinBox(this);
    m_speed->setRange(0.01, 100);
    m_speed->setDecimals(2);
    m_speed->setValue(speed);
    m_speed->setPrefix(tr("x "));
    m_speed->setToolTip(tr("1 = default slow-motion speed; 2 = twice as fast"));
    connect(m_speed, &QDoubleSpinBox::valueChanged, this, &VideoExportForm::showLength);
    m_size = new QComboBox(this);
    m_size->addItem(tr("1280 x 720 px"), QSize(1280, 720));
    m_size->addItem(tr("1920 x 1080 px"), QSize(1920, 1080));
    m_size->addItem(tr("960 x 540 px"), QSize(960, 540));
    m_look = new QComboBox(this);
    m_look->addItems({tr("Light"), tr("Dark")});
    m_look->setCurrentIndex(dark ? 1 : 0);
    m_preview = new QLabel(this);
    m_preview->setAlignment(Qt::AlignCenter);
    QFormLayout* form = createLayout(m_preview);
    m_preview->setMinimumSize(videoPreviewSize);
    form->addRow(tr("&From step"), m_from);
    form->addRow(tr("&To step"), m_to);
    form->addRow(tr("S&peed"), m_speed);
    form->addRow(tr("Si&ze"), m_size);
    form->addRow(tr("Sty&le"), m_look);
    m_timeline = new QCheckBox(tr("&Include the timeline"), this);
    form->addRow(m_timeline);
    connect(m_timeline, &QCheckBox::toggled, this, &VideoExportForm::updatePreview);
    connect(m_look, &QComboBox::currentIndexChanged, this, &VideoExportForm::updatePreview);
}

AnimationStyle VideoExportForm::videoStyle() const {
    AnimationStyle style;
    style.pixels = m_size->currentData().toSize();
    style.speed = m_speed->value();
    style.dark = m_look->currentIndex() == 1;
    style.timeline = m_timeline->isChecked();
    return style;
}

/// Steps that are no longer in memory are read on a pool thread.
void VideoExportForm::gather() {
    const Step first = m_from->value() - 1;
    m_range = {m_from->value(), m_to->value()};
    m_error.clear();
    m_slices.clear();
    m_slices.resize(std::size_t(m_to->value() - first));
    bool complete = m_annotator != nullptr;
    for (std::size_t i = 0; i < m_slices.size(); ++i)
        if (m_store.holds(first + Step(i)))
            m_slices[i] = m_store.slice(first + Step(i));
        else
            complete = complete && m_runFile.isEmpty();
    if (complete)
        return onLoaded({m_slices, {}, m_annotator});
    setStatus(tr("Loading steps …"), false);
    const auto work = [runFile = m_runFile, scenario = m_store.scenario(), first, slices = m_slices,
                          annotator = m_annotator]() mutable -> Gathered {
        const QString error = readRounds(runFile, scenario, first, slices, annotator);
        return {slices, error, annotator};
    };
    inBackground(this, work, [this, range = m_range](const Gathered& found) {
        if (range == m_range)
            onLoaded(found);
    });
}

void VideoExportForm::onLoaded(const Gathered& found) {
    m_slices = found.slices;
    m_error = found.error;
    std::erase_if(m_slices, [](const RoundSlice& slice) { return slice.empty(); });
    m_annotator = found.annotator;
    m_reading = false;
    showLength();
    updatePreview();
}

/// Renders the middle frame of the first round on a pool thread.
void VideoExportForm::updatePreview() {
    const int request = ++m_previewRequest;
    if (m_reading)
        return;
    if (m_slices.empty() || !m_annotator)
        return m_preview->clear();
    const auto render
        = [scenario = m_store.scenario(), slice = m_slices.front(), annotator = m_annotator,
              style = videoStyle(), ratio = devicePixelRatioF()] {
              QImage image = previewFrame(scenario, slice, annotator, style.dark, style.timeline);
              if (!image.isNull())
                  image = image.scaled(
                      videoPreviewSize * ratio, Qt::KeepAspectRatio, Qt::SmoothTransformation);
              image.setDevicePixelRatio(ratio);
              return image;
          };
    inBackground(this, render, [this, request](const QImage& image) {
        if (request == m_previewRequest)
            m_preview->setPixmap(QPixmap::fromImage(image));
    });
}

void VideoExportForm::showLength() {
    if (m_to->value() < m_from->value())
        return setStatus(tr("The last step must not be before the first."), false);
    if (m_to->value() - m_from->value() >= maxVideoSteps)
        return setStatus(tr("Select at most %1 steps.").arg(maxVideoSteps), false);
    if (m_range != std::pair(m_from->value(), m_to->value())) {
        m_reading = true;
        return gather();
    }
    if (m_reading)
        return;
    LensSettings lens;
    lens.factor = m_speed->value();
    double seconds = 0;
    for (const RoundSlice& slice : m_slices)
        seconds += LensClock(slice, lens).duration();
    if (!m_error.isEmpty() || seconds <= 0)
        return setStatus(
            m_error.isEmpty() ? tr("No messages are loaded for these steps.") : m_error, false);
    QString status = tr("Duration: %1 s, including fast-forwards and pauses")
                         .arg(QLocale().toString(seconds, 'f', 1));
    if (!animationEndings().contains(QStringLiteral("mp4")))
        status += u'\n'
            + tr("ffmpeg is not installed, so only PDF slides and PNG frames can be saved, not MP4 "
                 "or GIF.");
    setStatus(status);
}

void VideoExportForm::choosePath() {
    const QStringList endings = animationEndings();
    QStringList filters;
    for (const QString& ending : endings)
        filters << (ending == QStringLiteral("mp4") ? tr("Video (*.mp4)")
                : ending == QStringLiteral("gif")   ? tr("Animated GIF (*.gif)")
                : ending == QStringLiteral("pdf")   ? tr("Slides, one per hop (*.pdf)")
                                                    : tr("Image sequence (*.png)"));
    askForPath(tr("Save animation"), filters, QStringLiteral("animation"));
}

void VideoExportForm::write(const QString& path) {
    AnimationStyle style = videoStyle();
    style.stopsOnly = QFileInfo(path).suffix().toLower() == QStringLiteral("pdf");
    const auto video
        = std::make_shared<StageAnimation>(m_store.scenario(), m_slices, m_annotator, style);
    box().write(path, [video, path](const WritingBox::GoesOn& goesOn) {
        return writeAnimation(*video, path, [&](qsizetype frames) {
            return goesOn(double(frames) / double(std::max<qsizetype>(1, video->frames())));
        });
    });
}

} // namespace ringside
