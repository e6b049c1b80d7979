// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/machines/speed_panel.h"

#include "engine/base/error.h"
#include "engine/words/error_text.h"
#include "engine/words/number_text.h"
#include "views/widgets/background.h"
#include "views/widgets/plain_label.h"

#include <QGridLayout>
#include <QLabel>
#include <QLocale>
#include <QStringList>

#include <algorithm>

namespace ringside {

SpeedPanel::SpeedPanel(QWidget* parent)
    : QWidget(parent)
    , m_there(plainLabel({}, "hero", this))
    , m_thereWords(plainLabel({}, "secondary", this))
    , m_here(plainLabel({}, "hero", this))
    , m_hereWords(plainLabel(tr("run time on this computer alone"), "secondary", this))
    , m_why(plainLabel({}, "secondary", this)) {
    for (QLabel* label : {m_there, m_thereWords, m_here, m_hereWords})
        label->setToolTip(tr("The estimate assumes the run speed (pace) selected in the toolbar."));
    m_why->setWordWrap(true);
    m_why->setMinimumWidth(240);
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins({});
    grid->setHorizontalSpacing(28);
    grid->setVerticalSpacing(0);
    grid->addWidget(m_there, 0, 0);
    grid->addWidget(m_thereWords, 1, 0);
    grid->addWidget(m_here, 0, 1);
    grid->addWidget(m_hereWords, 1, 1);
    grid->addWidget(m_why, 0, 2, 2, 1, Qt::AlignVCenter);
    grid->setColumnStretch(2, 1);
}

void SpeedPanel::setRun(const std::vector<GuestMachine>& machines, const Scenario& scenario,
    double measuredSeconds, double pace) {
    m_pace = pace;
    m_machines = machines;
    m_scenario = scenario;
    if (!m_busy && !machines.empty() && m_asked != scenario && scenario.cluster.emulate)
        findCosts(measuredSeconds);
    tell();
}

void SpeedPanel::findCosts(double measuredSeconds) {
    m_busy = true;
    m_asked = m_scenario;
    m_found = {};
    const auto find = [scenario = m_scenario, measuredSeconds]() -> Found {
        try {
            return {stepCosts(scenario, measuredSeconds), {}};
        } catch (const Error& error) {
            return {{}, errorText(error)};
        }
    };
    inBackground(this, find, [this, measuredSeconds](const Found& found) {
        m_busy = false;
        m_found = found;
        if (m_asked == m_scenario)
            return tell();
        findCosts(measuredSeconds); // edited meanwhile
    });
}

void SpeedPanel::tell() {
    m_speeds.reset();
    const bool known = m_found.costs && !m_machines.empty() && m_scenario.cluster.emulate;
    if (known) {
        const int nodes = m_scenario.cluster.workers + serverCount(m_scenario);
        Players players;
        for (const GuestMachine& machine : m_machines)
            if (int(players.cores.size()) < nodes) {
                players.cores.push_back(machine.cores);
                players.wordSeconds = std::max(players.wordSeconds, machine.windowS);
                players.byteSeconds = std::max(players.byteSeconds, machine.byteS);
            }
        m_speeds = playedSpeeds(*m_found.costs, nodes, players);
        tellSpeeds();
    } else {
        m_why->setText(!m_scenario.cluster.emulate
                ? tr("Emulation is off, so the run time depends on the real machines and network. "
                     "The links are measured before the first run.")
                : m_machines.empty() ? tr("A run time estimate appears once a machine has joined.")
                : m_found.fault.isEmpty()
                ? tr("Estimating the run time …")
                : tr("Cannot estimate the run time: %1").arg(m_found.fault));
    }
    for (QLabel* label : {m_there, m_thereWords, m_here, m_hereWords})
        label->setVisible(known);
}

void SpeedPanel::tellSpeeds() {
    const double seconds = m_found.costs->runSeconds;
    const PlayedSpeeds speeds = m_speeds->atPace(m_pace);
    const QString there = roughText(seconds / speeds.there),
                  here = roughText(seconds / speeds.here);
    const QString fullThere = roughText(seconds / m_speeds->there);
    const QString fullHere = roughText(seconds / m_speeds->here);
    m_there->setText(there);
    m_here->setText(here);
    m_thereWords->setText(tr("run time on %n machine(s)", nullptr, int(m_machines.size())));
    const QString gradient = durationText(m_found.costs->gradientSeconds);
    QStringList why;
    if (there != here)
        why << (speeds.there < speeds.here
                ? tr("Slower than this computer alone: the machines synchronize many times per "
                     "step. Extra machines help only if gradients are slow to compute. In this "
                     "scenario, a gradient takes %1.")
                : tr("Faster than this computer alone: each gradient takes %1, and the machines "
                     "compute in parallel."))
                   .arg(gradient);
    if (there != fullThere || here != fullHere)
        why << tr("At the selected pace (%1×), the run takes at least %2. At full speed it would "
                  "take %3 on the joined machines or %4 on this computer alone.")
                   .arg(QLocale().toString(m_pace, 'g', 3), roughText(seconds / m_pace), fullThere,
                       fullHere);
    m_why->setText(why.join(u' '));
}

} // namespace ringside
