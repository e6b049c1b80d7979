// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/export/presented_look.h"

#include "engine/answer/run_answer.h"
#include "engine/scenario/workload.h"
#include "engine/setup/choices.h"
#include "engine/setup/result_names.h"
#include "views/charts/chart_run.h"
#include "views/charts/learning_view.h"
#include "views/figure/figure_export.h"
#include "views/widgets/headline.h"

#include <QFontMetricsF>
#include <QGuiApplication>
#include <QPainter>
#include <QPicture>
#include <QTextLayout>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

constexpr double presentedWidth = 1280, presentedHeight = 720, presentedMargin = 18;
constexpr int presentedFontPixels = 20, setupPixels = 16, resultPixels = 27, leadPixels = 40,
              minLeadPixels = 26;

/// Returns its height.
double layOutParagraph(QTextLayout& layout, double width) {
    double height = 0;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        line.setPosition({0, height});
        height += line.height();
    }
    layout.endLayout();
    return height;
}

void playChart(QPainter& painter, const QRectF& rect, const QByteArray& recorded) {
    QPicture picture;
    picture.setData(recorded.constData(), static_cast<uint>(recorded.size()));
    painter.save();
    painter.setClipRect(rect);
    painter.translate(rect.topLeft());
    // A picture scales itself to its device's resolution, as the painter already has.
    const double scale = 1.0 * picture.logicalDpiX() / painter.device()->logicalDpiX();
    painter.scale(scale, scale);
    painter.drawPicture(0, 0, picture);
    painter.restore();
}

} // namespace

PresentedLook::PresentedLook(std::shared_ptr<const PresentedResult> result, const QSize& pixels,
    bool dark, bool isSideBySide, double pictureShare)
    : m_result(std::move(result))
    , m_size(QSizeF(pixels).scaled(presentedWidth, presentedHeight, Qt::KeepAspectRatioByExpanding))
    , m_theme(dark ? Theme::darkTheme() : Theme::light())
    , m_font(QGuiApplication::font()) {
    m_font.setPixelSize(presentedFontPixels);
    m_step.font = m_last.font = m_font;
    m_last.font.setPixelSize(resultPixels);
    const SetupAnswer& answer = m_result->answer;
    const Scenario& own = answer.own.scenario;
    QStringList settings = mainSettings(own);
    if (isSideBySide) { // each animation's name has what sets it apart
        const QStringList other = mainSettings(answer.baseline.value_or(answer.own).scenario);
        settings.removeIf([&other](const QString& setting) { return !other.contains(setting); });
    }
    if (supports(own, Capability::GpuCosts))
        settings.prepend(modelText(own));
    m_setup = settings.join(QStringLiteral(" · "));
    if (m_result->bars && m_result->showsOwnSteps)
        m_baselineStep = baselineStepOf(*m_result->bars);
    m_step.omitsBars = m_baselineStep.has_value();
    const QRectF body(
        QPointF(0, paintAnswer(nullptr) + 6), QPointF(m_size.width(), m_size.height()));
    m_step.stage = body;
    if (!hasResultSlide())
        return;
    if (isSideBySide) {
        m_step.stage = rowsOf(body, 100, 0, 64);
        recordCharts(m_step, rowsOf(body, 100, 64, 36));
        recordCharts(m_last, body);
        return;
    }
    const double share = 100 * pictureShare;
    m_step.stage = columnsOf(body, 100, 0, share);
    QRectF side = columnsOf(body, 100, share, 100 - share), all = body;
    if (m_result->hasPanel) {
        const bool hasChart = !m_result->charts.empty();
        m_step.panel = rowsOf(side, 100, 0, hasChart ? 56 : 100);
        side.setTop(side.top() + panelHeight(m_step));
        m_last.panel = columnsOf(body, 100, 0, hasChart ? 56 : 100);
        m_last.panel.translate(0, (body.height() - panelHeight(m_last)) / 2);
        all.setLeft(m_last.panel.right());
    }
    if (const NamedPicture picture = pictureOfAnswer(m_result->answer);
        learning() && picture.picture)
        m_learning = learningScene(picture, m_step.stage.size());
    recordCharts(m_step, side);
    recordCharts(m_last, all);
}

bool PresentedLook::showsContributions() const {
    return m_result->hasPanel && !m_result->bars;
}

PanelPainter PresentedLook::panelPainter(const Places& places) const {
    return {{places.panel, places.font, m_theme}, places.omitsBars};
}

WorkerRows PresentedLook::rowsOfPanel(const Places& places, Step round, bool isReplay) const {
    return panelPainter(places).rows(m_result->waits, m_result->contributions, round, isReplay,
        !m_result->answer.deciding.isEmpty());
}

double PresentedLook::panelHeight(const Places& places) const {
    return m_result->bars ? panelPainter(places).heightWithBars()
                          : rowsOfPanel(places, -1, true).bottom() - places.panel.top();
}

void PresentedLook::recordCharts(Places& places, const QRectF& room) const {
    constexpr double pixelsPerInch = 96, chartPixels = 17;
    const std::vector<Figure>& charts = m_result->charts;
    for (std::size_t index = 0; index < charts.size(); ++index) {
        const QRectF rect
            = columnsOf(room, double(charts.size()), double(index)).adjusted(4, 0, -4, -2);
        FigureStyle style;
        style.millimetres = rect.size() / pixelsPerInch * millimetresPerInch;
        style.fontPoints = std::min(chartPixels, rect.height() / 15) * 72 / pixelsPerInch;
        style.look = m_theme.dark ? FigureLook::Dark : FigureLook::Slide;
        style.titled = true;
        Figure figure = charts[index];
        figure.subtitle.clear();
        const QPicture picture = recordFigure(figure, style);
        places.charts.push_back({rect, QByteArray(picture.data(), picture.size())});
    }
}

double PresentedLook::paintAnswer(QPainter* painter) const {
    const SetupAnswer& answer = m_result->answer;
    const double width = m_size.width() - 2 * presentedMargin;
    double top = 6;
    const auto write = [&](const QString& text, const QFont& font, const QColor& colour,
                           const QList<QTextLayout::FormatRange>& formats = {}) {
        if (text.isEmpty())
            return;
        QTextLayout layout(withoutBreaksBeforeUnits(text), font);
        layout.setFormats(formats);
        const double height = layOutParagraph(layout, width);
        if (painter) {
            painter->setPen(colour);
            layout.draw(painter, {presentedMargin, top});
        }
        top += height;
    };
    QFont small = m_font;
    small.setPixelSize(setupPixels);
    write(m_setup, small, m_theme.secondary);
    QFont bold = m_font;
    bold.setWeight(QFont::DemiBold);
    QFont large = bold;
    const QString lead = standaloneHeadline(answer);
    large.setPixelSize(leadPixels);
    while (
        large.pixelSize() > minLeadPixels && QFontMetricsF(large).horizontalAdvance(lead) > width)
        large.setPixelSize(large.pixelSize() - 1);
    QList<QTextLayout::FormatRange> names;
    for (const auto& [start, length, colour] : namesInHeadline(answer))
        names.emplace_back(QTextLayout::FormatRange{start, length, {}})
            .format.setForeground(nameColours(m_theme)(colour));
    write(lead, large, m_theme.text, names);
    write(answer.cause, m_font, m_theme.text);
    write(answer.price.text, bold, priceColour(m_theme.dark));
    write(answer.note, small, m_theme.secondary);
    return top;
}

void PresentedLook::paintPanel(QPainter& painter, const Places& places, const RoundSlice& slice,
    std::optional<Time> moment) const {
    const PresentedResult& result = *m_result;
    const PanelPainter panel = panelPainter(places);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    panel.paintDeciding(painter, result.answer);
    if (const std::optional<StepBars>& bars = result.bars) {
        panel.paintBars(painter, *bars,
            {moment ? cursorOnBar(bars->back(), slice, *moment) : std::nullopt, places.omitsBars},
            result.answer);
    } else {
        const Step round = result.contributions.isEager() ? slice.round.step : -1;
        panel.paint(painter, rowsOfPanel(places, round, moment.has_value()).scene(), result.answer);
    }
    painter.restore();
}

void PresentedLook::paintAround(QPainter& painter, const Places& places, const RoundSlice& slice,
    std::optional<Time> moment) const {
    paintAnswer(&painter);
    if (m_result->hasPanel)
        paintPanel(painter, places, slice, moment);
    for (const Chart& chart : places.charts)
        playChart(painter, chart.rect, chart.picture);
}

void PresentedLook::paint(QPainter& painter, const RoundSlice& slice, Time moment) const {
    paintAround(painter, m_step, slice, moment);
}

void PresentedLook::paintLearning(QPainter& painter, Time moment) const {
    if (m_learning.stops.empty()) // the curves fill the space
        return paintResult(painter, {});
    paintAround(painter, m_step, {}, std::nullopt);
    ringside::paintLearning(painter, m_step.stage, m_learning, pictureOfAnswer(m_result->answer),
        m_theme, m_font, moment);
}

void PresentedLook::paintResult(QPainter& painter, const RoundSlice& slice) const {
    paintAround(painter, m_last, slice, std::nullopt);
}

} // namespace ringside
