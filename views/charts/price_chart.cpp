// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/price_chart.h"

#include "views/charts/memory_purpose_figure.h"

#include <QPushButton>

namespace ringside {

namespace {

ResultNames namesOfPair(const PricePair<Scenario>& pair) {
    return nameResults(std::vector(pair.begin(), pair.end()),
        {.style = NameStyle::Brief, .showsLearning = true, .current = 1});
}

} // namespace

std::optional<Figure> pairMemoryFigure(const PriceModel& price) {
    const std::optional<PricePair<Scenario>>& pair = price.pair();
    if (!pair)
        return std::nullopt;
    const ResultNames named = namesOfPair(*pair);
    // Longer names would leave no space for the bars.
    const QStringList main{named.differences[0].value(0), named.differences[1].value(0)};
    return memoryPurposeFigure(
        *pair, main[0] != main[1] && !main.contains(QString()) ? main : named.names);
}

std::optional<Figure> pairLearningFigure(
    const PriceModel& price, const SetupAnswer& answer, LearningClock clock) {
    const std::optional<PricePair<Scenario>>& pair = price.pair();
    if (!pair || !answer.baseline || price.state() != PriceModel::State::Trained)
        return std::nullopt;
    Figure figure = learningFigure(price.runs(), namesOfPair(*pair).names,
        {answer.baseline->colour, answer.own.colour},
        price.hasTimes() ? clock : LearningClock::Epochs);
    if (!price.hasTimes())
        figure.subjects.clear(); // they have a stand-in for the cluster
    return figure;
}

PriceChart::PriceChart(PriceModel& price, QWidget* replaced)
    : m_price(price)
    , m_replaced(replaced) {
    auto* close = new QPushButton(tr("Close"));
    close->setObjectName(QStringLiteral("header"));
    addHeaderWidget(close);
    connect(close, &QPushButton::clicked, this, &PriceChart::dismiss);
    connect(this, &ChartPanel::closeWanted, this, &PriceChart::dismiss);
    hide();
}

std::optional<Figure> PriceChart::figureFor(const SetupAnswer& answer) const {
    if (answer.price.text.isEmpty())
        return std::nullopt;
    return m_price.isMemory() ? pairMemoryFigure(m_price)
                              : pairLearningFigure(m_price, answer, LearningClock::Seconds);
}

void PriceChart::toggle(const SetupAnswer& answer) {
    if (answer.price.isOffer)
        return m_price.acceptOffer();
    setOpen(isHidden() && figureFor(answer));
    follow(answer);
}

void PriceChart::follow(const SetupAnswer& answer) {
    if (const std::optional<Figure> shown = isHidden() ? std::nullopt : figureFor(answer))
        setFigure(*shown);
    else
        dismiss();
}

void PriceChart::setOpen(bool open) {
    if (open == !isHidden())
        return;
    m_replaced->setHidden(open);
    setVisible(open);
}

} // namespace ringside
