// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/advice/slow_nodes_panel.h"

#include "engine/advice/normal_nodes.h"
#include "engine/scenario/workload.h"
#include "views/advice/remedy_words.h"
#include "views/portable/scenario/workload_view.h"
#include "views/portable/words/number_text.h"
#include "views/widgets/plain_label.h"

#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

double widest(const QFont& font, const QStringList& texts) {
    double width = 0;
    for (const QString& text : texts)
        width = std::max(width, QFontMetricsF(font).horizontalAdvance(text));
    return width;
}

} // namespace

SlowNodesPanel::SlowNodesPanel(QWidget* parent)
    : QFrame(parent)
    , m_bars(new SlowNodesBars)
    , m_title(plainLabel({}, "panelTitle", this))
    , m_head(plainLabel({}, "value", this))
    , m_text(plainLabel({}, "plain", this))
    , m_button(new QPushButton) {
    setObjectName(QStringLiteral("panel"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 6, 12, 6);
    column->setSpacing(4);
    m_title->setWordWrap(true);
    m_text->setWordWrap(true);
    m_button->setObjectName(QStringLiteral("link"));
    column->addWidget(m_title);
    column->addWidget(m_bars, 1);
    column->addWidget(m_head);
    column->addWidget(m_text);
    column->addWidget(m_button, 0, Qt::AlignLeft);
    connect(m_button, &QPushButton::clicked, this,
        [this] { m_slow ? emit tryWanted() : emit slowWanted(); });
    setSlowNodes({}, {});
}

void SlowNodesPanel::setSlowNodes(std::optional<SlowNodes> slow, const Scenario& scenario) {
    if (slow)
        for (double* seconds : {&slow->with, &slow->without, &slow->withAlone, &slow->withoutAlone})
            *seconds *= reportedPartOfEpoch(scenario);
    m_slow = slow;
    m_bars->setSlowNodes(slow);
    const bool pending = !slow && !stragglersOfRun(scenario).empty();
    m_bars->setVisible(slow || pending); // keeps its space while a slider moves
    m_button->setVisible(!pending && !(slow && !supports(scenario, Capability::Training)));
    m_title->setText(slow ? tr("Time lost to %1, %2")
                                .arg(slowNodesName(*slow, scenario), perReportedPartText(scenario))
                          : tr("What would a straggler cost?"));
    const Verdict verdict = slow
        ? slowNodesVerdict(*slow, scenario)
        : Verdict{{},
            pending ? tr("The cost of this scenario's stragglers has not been simulated.")
                    : tr("This scenario has no stragglers.")};
    m_head->setText(verdict.question);
    m_head->setVisible(!verdict.question.isEmpty());
    m_text->setText(verdict.answer);
    m_button->setText(
        slow ? tr("Try both with real processes") : tr("Make one worker half as fast"));
    m_bars->setAccessibleDescription(verdict.answer);
}

void SlowNodesPanel::setTheme(const Theme& theme) {
    m_bars->setTheme(theme);
}

void SlowNodesBars::setSlowNodes(const std::optional<SlowNodes>& slow) {
    m_slow = slow;
    update();
}

void SlowNodesBars::setTheme(const Theme& theme) {
    m_theme = theme;
    update();
}

QString SlowNodesBars::lessText() const {
    return (m_slow->cost() < 0 ? tr("%1 more") : tr("%1 less"))
        .arg(durationText(std::abs(m_slow->cost())));
}

QString SlowNodesBars::moreText() const {
    return (m_slow->costAlone() < 0 ? tr("%1 less") : tr("%1 more"))
        .arg(durationText(std::abs(m_slow->costAlone())));
}

void SlowNodesBars::paintEvent(QPaintEvent*) {
    if (!m_slow)
        return;
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const double longest
        = std::max({m_slow->with, m_slow->without, m_slow->withAlone, m_slow->withoutAlone});
    const double half = height() / 2.0;
    paintPair(painter,
        {tr("Repair"), tr("in your scenario"), m_slow->with, m_slow->without, lessText()},
        QRectF(0, 0, width(), half), longest);
    paintPair(painter,
        {tr("Slow down"), tr("in an ideal cluster"), m_slow->withAlone, m_slow->withoutAlone,
            moreText()},
        QRectF(0, half, width(), half), longest);
}

void SlowNodesBars::paintPair(
    QPainter& painter, const Pair& pair, const QRectF& area, double longest) const {
    constexpr double thick = 13, gap = 8;
    QFont plain = font(), strong = font();
    plain.setPixelSize(fontInfo().pixelSize() - 1);
    strong.setWeight(QFont::DemiBold);
    const double label = widest(plain, {tr("slow"), tr("normal")});
    const double words = std::max(widest(strong, {tr("Repair"), tr("Slow down")}),
                             widest(plain, {tr("in your scenario"), tr("in an ideal cluster")}))
        + 2 * gap;
    const double numbers = widest(strong, {lessText(), moreText()}) + gap;
    const double pitch = area.height() / 3, left = area.left() + words + label + gap;
    const double scale = std::max(20.0, area.width() - words - label - gap - numbers) / longest;
    const auto write = [&](double x, double middle, const QFont& face, const QColor& colour,
                           const QString& text, Qt::Alignment side = Qt::AlignLeft) {
        painter.setFont(face);
        painter.setPen(colour);
        const double wide = side == Qt::AlignRight ? label : area.right() - x;
        painter.drawText(QRectF(x, middle - 20, wide, 40), int(side | Qt::AlignVCenter), text);
    };
    const double first = area.top() + pitch / 2, second = first + pitch, third = second + pitch;
    write(area.left(), first, strong, m_theme.text, pair.name);
    write(area.left(), second, plain, m_theme.secondary, pair.where);
    const auto bar = [&](double middle, double seconds, const QString& name, const QColor& fill) {
        write(left - label - 8, middle, plain, m_theme.secondary, name, Qt::AlignRight);
        painter.fillRect(QRectF(left, middle - thick / 2, seconds * scale, thick), fill);
        write(left + seconds * scale + 8, middle, strong, m_theme.text, durationText(seconds));
    };
    bar(first, pair.with, tr("slow"), m_theme.ink);
    bar(second, pair.without, tr("normal"), m_theme.soft(m_theme.ink, 0.28));
    const double from = left + std::min(pair.with, pair.without) * scale;
    const double to = left + std::max(pair.with, pair.without) * scale;
    const QColor late = m_theme.legible(m_theme.culprit, 4.5);
    painter.setPen(QPen(late, 1.7));
    painter.setBrush(Qt::NoBrush);
    painter.drawPolyline(QPolygonF{{from, third - 7}, {from, third}, {to, third}, {to, third - 7}});
    write(to + 8, third - 2, strong, late, pair.difference);
}

} // namespace ringside
