// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/sweep/study_conditions.h"

#include "engine/scenario/schema/settings.h"
#include "engine/scenario/validation/unused_settings.h"
#include "views/portable/words/fault_text.h"
#include "views/portable/words/number_text.h"
#include "views/sweep/sweep_words.h"

#include <QCoreApplication>

#include <cmath>
#include <ranges>

namespace ringside {

namespace {

struct StudyConditionsText {
    Q_DECLARE_TR_FUNCTIONS(StudyConditions)
};

} // namespace

QString unequalSamplesNote(const std::vector<SweepMean>& means) {
    const auto range = unequalSampleRange(means);
    if (!range)
        return {};
    return StudyConditionsText::tr("The runs processed different numbers of samples (%1 to %2).")
        .arg(countText(std::llround(range->first)), countText(std::llround(range->second)));
}

QString skippedPointsText(const SweepPlan& plan, const std::vector<SkippedPoint>& skipped) {
    constexpr std::ptrdiff_t maxLines = 5;
    QStringList lines;
    for (const SkippedPoint& point : skipped | std::views::take(maxLines))
        lines << StudyConditionsText::tr("Skipped: %1. %2.")
                     .arg(setupPhrase(plan, point.values), faultText(point.reason));
    if (const auto more = std::ssize(skipped) - maxLines; more > 0)
        lines << StudyConditionsText::tr("%n more configuration(s) skipped.", nullptr, int(more));
    return lines.join(QLatin1Char('\n'));
}

QString idleFieldsText(const SweepPlan& plan) {
    QStringList sentences;
    for (const std::size_t axis : axesWithoutEffect(plan)) {
        const std::string& path = plan.axes[axis].path;
        const std::string reason = whyWithoutEffect(*setting(path), plan.base);
        sentences << StudyConditionsText::tr(
            "%1 has no effect in this sweep, so its values repeat the same run.")
                         .arg(sweepFieldName(path))
                  << (reason.empty()
                             ? QString()
                             : QCoreApplication::translate("ScenarioField", reason.c_str()));
    }
    return sentences.join(u' ').simplified();
}

static QString unappliedNote(const SweepResults& results) {
    const auto shareOf = [](const SweepMean& mean) { return notableUnapplied(mean).value_or(0); };
    const auto most = std::ranges::max_element(results.means, {}, shareOf);
    if (most == results.means.end() || shareOf(*most) <= 0)
        return {};
    return StudyConditionsText::tr("Up to %1 of the gradients were dropped (%2).")
        .arg(shareText(shareOf(*most)), setupPhrase(results.plan, most->values));
}

static QString targetNote(const SweepResults& results) {
    const std::optional<TrainingTarget>& target = results.plan.target;
    if (!target)
        return {};
    QString text = target->kind == TrainingTarget::Kind::TestAccuracy
        ? StudyConditionsText::tr("Target: a test accuracy of %1.").arg(shareText(target->value))
        : StudyConditionsText::tr("Target: a squared gradient norm of %L1.").arg(target->value);
    QStringList missed;
    for (const SweepMean& mean : results.means)
        if (!mean.estimates.contains(targetTimeColumn))
            missed << setupPhrase(results.plan, mean.values);
    if (!missed.isEmpty())
        text += QLatin1Char(' ')
            + StudyConditionsText::tr("Not reached with every seed: %1.")
                  .arg(missed.join(QStringLiteral("; ")));
    return text;
}

QString studyConditions(const SweepResults& results) {
    QStringList sentences{idleFieldsText(results.plan)};
    if (const QString common = commonSetup(results.plan); !common.isEmpty())
        sentences << StudyConditionsText::tr("Common to all runs: %1.").arg(common);
    if (variesBatchAtFixedTime(results.plan))
        sentences << StudyConditionsText::tr(
            "Every batch size has the same compute time per batch.");
    QStringList tooBig;
    for (const SweepMean& mean : results.means)
        if (mean.exceedsMemory)
            tooBig << setupPhrase(results.plan, mean.values);
    if (!tooBig.isEmpty())
        sentences << (tooBig.size() == std::ssize(results.means)
                ? StudyConditionsText::tr("No configuration fits into GPU memory.")
                : StudyConditionsText::tr("Does not fit into GPU memory: %1.")
                      .arg(tooBig.join(QStringLiteral("; "))));
    sentences << unequalSamplesNote(results.means);
    sentences << unappliedNote(results) << targetNote(results);
    sentences.removeAll(QString());
    return sentences.join(QLatin1Char(' ')).trimmed();
}

} // namespace ringside
