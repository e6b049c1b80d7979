// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/machines/machine_table.h"

#include "engine/scenario/cluster/placement.h"
#include "engine/words/number_text.h"
#include "views/portable/moment/stage_words.h"

#include <QHeaderView>

#include <algorithm>
#include <array>

namespace ringside {

namespace {

enum MachineColumn { Name, Cores, RoundTrip, Maths, Nodes, State, machineColumns };

/// "W0 to W3", "W4, S0".
QString nodesText(const std::vector<int>& places, int machine, int workers) {
    const auto first = std::ranges::find(places, machine);
    const auto count = std::ranges::count(places, machine);
    const auto from = static_cast<Rank>(first - places.begin());
    const auto last = static_cast<Rank>(from + count - 1);
    if (count == 0)
        return {};
    if (count == 1)
        return shortName(from, workers);
    return count == 2 ? MachineTable::tr("%1, %2", "two nodes")
                            .arg(shortName(from, workers), shortName(last, workers))
                      : MachineTable::tr("%1 to %2", "several nodes")
                            .arg(shortName(from, workers), shortName(last, workers));
}

QString stateText(const GuestMachine& machine, bool hasNodes, bool lent) {
    if (!machine.isHere)
        return lent && !hasNodes ? MachineTable::tr("waiting") : MachineTable::tr("reconnecting …");
    if (lent)
        return MachineTable::tr("training");
    return hasNodes ? MachineTable::tr("ready") : MachineTable::tr("ready, unused");
}

} // namespace

std::vector<int> placesOn(const std::vector<GuestMachine>& machines, const Scenario& scenario) {
    const int nodes = scenario.cluster.workers + serverCount(scenario);
    std::vector<int> cores;
    for (const GuestMachine& machine : machines)
        if (static_cast<int>(cores.size()) < nodes)
            cores.push_back(machine.cores);
    return cores.empty() ? std::vector<int>() : placeNodes(nodes, cores);
}

MachineTable::MachineTable(QWidget* parent)
    : QTableWidget(0, machineColumns, parent) {
    setAccessibleName(tr("Connected machines"));
    setHorizontalHeaderLabels({tr("Machine"), tr("Cores"), tr("Round trip"), tr("Instruction set"),
        tr("Nodes"), tr("State")});
    horizontalHeader()->setDefaultAlignment(Qt::AlignLeft | Qt::AlignVCenter);
    horizontalHeader()->setHighlightSections(false);
    horizontalHeader()->setStyleSheet( // above the words of its column
        QStringLiteral("QHeaderView::section { padding: 2px 3px; }"));
    verticalHeader()->hide();
    setEditTriggers(QAbstractItemView::NoEditTriggers);
    setSelectionBehavior(QAbstractItemView::SelectRows);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setFrameShape(QFrame::NoFrame);
}

void MachineTable::fill(
    const std::vector<GuestMachine>& machines, const Scenario& scenario, bool lent) {
    const std::vector<int> places = placesOn(machines, scenario);
    setRowCount(static_cast<int>(machines.size()));
    for (int row = 0; row < rowCount(); ++row) {
        const GuestMachine& machine = machines[static_cast<std::size_t>(row)];
        const QString nodes = nodesText(places, row, scenario.cluster.workers);
        write(row,
            {machine.name,
                machine.cores < machine.allCores
                    ? tr("%1 of %2", "cores").arg(machine.cores).arg(machine.allCores)
                    : QString::number(machine.cores),
                machine.roundTripS > 0 ? durationText(machine.roundTripS) : QString(),
                machine.maths, nodes, stateText(machine, !nodes.isEmpty(), lent)});
        item(row, Name)->setToolTip(machine.processor);
    }
}

/// In place, so that what is selected stays so.
void MachineTable::write(int row, const QStringList& words) {
    for (int column = 0; column < machineColumns; ++column) {
        if (!item(row, column))
            setItem(row, column, new QTableWidgetItem);
        if (item(row, column)->text() != words[column])
            item(row, column)->setText(words[column]);
    }
}

void MachineTable::resizeEvent(QResizeEvent* event) {
    constexpr std::array<int, machineColumns> shares{26, 11, 14, 15, 15, 19}; // of a hundred
    for (int column = 0; column < machineColumns; ++column)
        setColumnWidth(column, viewport()->width() * shares[std::size_t(column)] / 100);
    QTableWidget::resizeEvent(event);
}

} // namespace ringside
