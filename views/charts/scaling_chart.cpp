// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/charts/scaling_chart.h"

#include "views/charts/what_if_figure.h"

namespace ringside {

ScalingChart::ScalingChart() {
    connect(&m_job, &LatestJob::changed, this, &ScalingChart::changed);
}

void ScalingChart::setSetup(const ComparedSetup& setup) {
    const WhatIfQuestion question{.request = WhatIfRequest(setupOfCurves(setup.request), 0),
        .result = WhatIfResult::Throughput};
    const AdjustedSetup own = question.request.adjusted();
    if (!own.isValid) {
        m_job.cancel();
        m_curves.reset();
        m_question.reset();
        return;
    }
    if (!m_question || (question != *m_question && !haveSameCurves(question, *m_question)))
        computeWhatIfCurves(question, m_job, m_curves);
    m_question = question;
    m_own = own.setup;
}

Figure ScalingChart::figure() const {
    if (!m_question)
        return {.title = resultName(WhatIfResult::Throughput)};
    const CurveAnalysis noFindings;
    Figure figure
        = whatIfFigure({*m_question, m_own, m_curves ? &*m_curves : nullptr, &noFindings});
    figure.labelsAtEnds = true;
    if (!m_curves)
        figure.emptyText = tr("Computing …");
    return figure;
}

Figure ScalingChart::exportedFigure() const {
    const CurveAnalysis noFindings;
    return m_question && m_curves
        ? exportedWhatIfFigure({*m_question, m_own, &*m_curves, &noFindings})
        : Figure();
}

} // namespace ringside
