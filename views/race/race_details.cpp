// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/race/race_details.h"

#include "views/portable/words/catalog_words.h"
#include "views/race/race_results.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QDoubleSpinBox>
#include <QHeaderView>
#include <QTableWidget>

#include <algorithm>

namespace ringside {

RaceDetails::RaceDetails(QWidget* parent)
    : QFrame(parent)
    , m_count(new QComboBox)
    , m_mode(new QComboBox)
    , m_line(new QComboBox)
    , m_targetBox(new QDoubleSpinBox)
    , m_table(new QTableWidget) {
    setObjectName(QStringLiteral("panel"));
    m_count->setAccessibleName(tr("Number of architectures"));
    for (std::size_t count = 2; count <= mostRacers; ++count)
        m_count->addItem(tr("%1 architectures").arg(count));
    m_mode->setAccessibleName(tr("Run mode"));
    m_mode->addItems({tr("Real processes"), tr("Simulated, with real gradients")});
    m_line->setAccessibleName(tr("Finish line"));
    m_line->addItems({tr("Finish: time to a target"), tr("Finish: total training time"),
        tr("Finish: equal epochs")});
    m_line->setCurrentIndex(int(FinishLine::TimePerEpoch));
    m_targetBox->setAccessibleName(tr("Target"));
    m_targetBox->setPrefix(tr("Target") + u' ');
    m_targetBox->setSpecialValueText(tr("Automatic target"));
    m_targetBox->setKeyboardTracking(false);
    m_targetBox->setToolTip(
        tr("The default target is slightly easier to reach than the best result."));
    m_table->setAccessibleName(tr("Results"));
    m_table->setEditTriggers(QAbstractItemView::NoEditTriggers);
    m_table->setTabKeyNavigation(false);
    m_table->setShowGrid(false);
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    auto* row = new QHBoxLayout;
    for (QComboBox* box : {m_count, m_mode, m_line}) {
        row->addWidget(box);
        connect(box, &QComboBox::currentIndexChanged, this, &RaceDetails::changed);
    }
    row->addWidget(m_targetBox);
    row->addStretch();
    auto* column = new QVBoxLayout(this);
    column->addLayout(row);
    column->addWidget(m_table);
    connect(m_targetBox, &QDoubleSpinBox::valueChanged, this, [this](double value) {
        m_targetEntered = value > 0;
        m_target = m_loss ? value : value / 100;
        emit changed();
    });
}

std::size_t RaceDetails::laneCount() const {
    return std::size_t(m_count->currentIndex()) + 2;
}

void RaceDetails::setLaneCount(std::size_t count) {
    m_count->setCurrentIndex(std::clamp(int(count) - 2, 0, m_count->count() - 1));
}

RaceMode RaceDetails::mode() const {
    return RaceMode(m_mode->currentIndex());
}

void RaceDetails::setMode(RaceMode mode) {
    m_mode->setCurrentIndex(int(mode));
}

FinishLine RaceDetails::finishLine() const {
    return FinishLine(m_line->currentIndex());
}

void RaceDetails::setRacers(const std::vector<Racer>& racers, bool running) {
    m_count->setEnabled(!running);
    m_mode->setEnabled(!running);
    const bool loss = !racers.empty() && isRaceOfLoss(racers.front().scenario);
    m_targetEntered = m_targetEntered && loss == m_loss;
    m_loss = loss;
    if (!m_targetEntered) {
        m_target = running || racers.empty() ? 0 : suggestedTarget(racers, loss);
        const QSignalBlocker blocker(m_targetBox);
        m_targetBox->setDecimals(loss ? 4 : 1);
        m_targetBox->setRange(0, loss ? 1e6 : 100);
        m_targetBox->setSuffix(loss ? QString() : tr(" %"));
        m_targetBox->setValue(loss ? m_target : 100 * m_target);
    }
    fillTable(racers);
}

void RaceDetails::fillTable(const std::vector<Racer>& racers) {
    const bool loss = m_loss;
    const QStringList heads{tr("Epoch time"), tr("Total time"),
        loss ? tr("Best loss") : tr("Best accuracy"),
        loss ? tr("Final loss") : tr("Final accuracy"), tr("Time to target"), tr("Mean quorum"),
        tr("Longest late streak (rounds)"), tr("Samples")};
    m_table->setColumnCount(int(heads.size()));
    m_table->setHorizontalHeaderLabels(heads);
    m_table->setRowCount(int(racers.size()));
    for (int row = 0; row < int(racers.size()); ++row) {
        const Racer& racer = racers[std::size_t(row)];
        m_table->setVerticalHeaderItem(
            row, new QTableWidgetItem(architectureShortName(racer.kind)));
        QStringList cells(heads.size(), QStringLiteral("–"));
        if (const auto seconds = secondsPerEpoch(racer))
            cells[0] = tr("%1 s").arg(QLocale().toString(*seconds, 'f', 3));
        if (racer.seconds > 0)
            cells[1] = raceTimeText(racer.seconds);
        if (!racer.evaluations.empty()) {
            double best = qualityOf(racer.evaluations.front(), loss);
            for (const EvaluationRow& evaluation : racer.evaluations)
                best = loss ? std::min(best, qualityOf(evaluation, loss))
                            : std::max(best, qualityOf(evaluation, loss));
            cells[2] = raceQualityText(best, loss);
            cells[3] = raceQualityText(qualityOf(racer.evaluations.back(), loss), loss);
            const auto reached = secondsToTarget(racer, m_target, loss);
            if (m_target > 0)
                cells[4] = reached ? raceTimeText(*reached) : tr("not reached");
        }
        if (racer.eager && racer.eager->rounds() > 0) {
            std::int64_t longest = 0;
            for (Rank worker = 0; worker < racer.scenario.cluster.workers; ++worker)
                longest = std::max(longest, racer.eager->longestLateStreak(worker));
            cells[5] = QLocale().toString(racer.eager->meanQuorum(), 'f', 2);
            cells[6] = QString::number(longest);
        }
        if (racer.samples > 0)
            cells[7] = QLocale().toString(qlonglong(racer.samples));
        for (int cell = 0; cell < int(cells.size()); ++cell) {
            auto* item = new QTableWidgetItem(cells[cell]);
            item->setTextAlignment(Qt::AlignRight | Qt::AlignVCenter);
            m_table->setItem(row, cell, item);
        }
    }
}

} // namespace ringside
