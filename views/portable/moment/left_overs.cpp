// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/left_overs.h"

#include "views/portable/moment/stage_words.h"

#include <QLocale>

#include <algorithm>
#include <cmath>

namespace ringside {

LeftOvers::LeftOvers(const Scenario& scenario)
    : m_lost(!scenario.architecture.errorFeedback) {
    if (scenario.architecture.compression != Compression::None)
        m_workers.resize(static_cast<std::size_t>(std::max(scenario.cluster.workers, 0)));
}

void LeftOvers::add(const RunBatch& batch) {
    for (const StepEvent& step : batch.steps) {
        if (step.node < 0 || static_cast<std::size_t>(step.node) >= m_workers.size())
            continue;
        const Norms norms{step.computeEnd, static_cast<float>(std::sqrt(step.squaredNorm)),
            static_cast<float>(std::sqrt(step.squaredRest))};
        m_workers[static_cast<std::size_t>(step.node)].push_back(norms);
        m_largest = std::max({m_largest, norms.gradient, norms.rest});
    }
}

void LeftOvers::tell(StageFrame& frame) const {
    for (NodeFrame& node : frame.nodes) {
        node.leftOver.reset();
        if (node.rank < 0 || static_cast<std::size_t>(node.rank) >= m_workers.size())
            continue;
        const std::vector<Norms>& all = m_workers[static_cast<std::size_t>(node.rank)];
        const auto next = std::ranges::upper_bound(all, frame.at, {}, &Norms::ready);
        const Norms now = next == all.begin() ? Norms{} : *std::prev(next);
        const double scale = m_largest > 0 ? 1.0 / m_largest : 0;
        node.leftOver = {now.gradient * scale, now.rest * scale, m_lost};
        if (node.rank == 0 && now.gradient > 0 && frame.centre.first.isEmpty())
            frame.centre = {(m_lost ? StageText::tr("dropped %1×") : StageText::tr("residual %1×"))
                                .arg(QLocale().toString(double(now.rest / now.gradient), 'f', 1)),
                StageText::tr("W0's gradient norm")};
    }
}

QString leftOverWords(const NodeFrame& node) {
    if (!node.leftOver || node.leftOver->gradient <= 0)
        return {};
    const QString ratio = QLocale().toString(node.leftOver->rest / node.leftOver->gradient, 'f', 1);
    return node.leftOver->lost ? StageText::tr("dropped: %1 × gradient norm").arg(ratio)
                               : StageText::tr("residual: %1 × gradient norm").arg(ratio);
}

} // namespace ringside
