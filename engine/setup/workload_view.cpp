// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/setup/workload_view.h"

#include "engine/advice/advice_text.h"
#include "engine/setup/layout_table.h"
#include "engine/words/number_text.h"
#include "engine/words/verdict_words.h"

#include <QCoreApplication>

namespace ringside {

namespace {

struct WorkloadText {
    Q_DECLARE_TR_FUNCTIONS(Workload)
};

} // namespace

QString lackText(const Scenario& scenario, Capability capability) {
    return supports(scenario, capability)
        ? QString()
        : WorkloadText::tr(lackPattern(capability))
              .arg(WorkloadText::tr(workloadSubject(workloadOf(scenario))));
}

QString memoryAmountText(const Scenario& scenario, double bytes) {
    return supports(scenario, Capability::GpuCosts) ? gibibyteText(bytes) : bytesText(bytes);
}

QString perReportedPartText(const Scenario& scenario) {
    return QString::fromStdString(perPartText(scenario, engineLanguage()));
}

QString reportedTimeText(const Scenario& scenario, double seconds) {
    return durationText(seconds) + u' ' + perReportedPartText(scenario);
}

} // namespace ringside
