// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/code/code_verdict.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonObject>
#include <QStringList>

namespace ringside {

namespace {

struct VerdictText {
    Q_DECLARE_TR_FUNCTIONS(VerdictText)
};

/// Of an assignment, only the first: later criteria may depend on it.
QString shortfallsOf(const QJsonObject& report) {
    for (const auto& criterion : report[u"criteria"].toArray())
        if (const QString reason = criterion.toObject()[u"reason"].toString(); !reason.isEmpty())
            return reason;
    QStringList warnings;
    for (const auto& warning : report[u"warnings"].toArray())
        warnings << warning.toObject()[u"message"].toString();
    return warnings.join(u'\n');
}

} // namespace

CodeVerdict pendingCheck(const PythonCode& code) {
    return {code, CodeVerdict::Kind::Pending, VerdictText::tr("Checking the code …"), {}};
}

CodeVerdict failedCheck(const PythonCode& code, const QString& reason) {
    return {code, CodeVerdict::Kind::Unknown, VerdictText::tr("The check could not run"), reason};
}

CodeVerdict verdictOf(const PythonCode& code, const QJsonObject& report) {
    CodeVerdict verdict{code};
    if (!report[u"correct"].toBool()) {
        const QJsonObject test = report[u"last_test"].toObject();
        verdict.kind = CodeVerdict::Kind::Wrong;
        verdict.headline
            = VerdictText::tr("✗ Not correct with %n worker(s)", nullptr, test[u"workers"].toInt());
        verdict.detail = report[u"failure"].toObject()[u"message"].toString();
    } else {
        verdict.detail = shortfallsOf(report);
        const bool isFlawless = verdict.detail.isEmpty();
        verdict.kind = isFlawless ? CodeVerdict::Kind::Correct : CodeVerdict::Kind::Flawed;
        verdict.headline = isFlawless ? VerdictText::tr("✓ Correct for 1 to 8 workers")
                                      : VerdictText::tr("! Correct result");
        if (report[u"points"].isDouble())
            verdict.headline = VerdictText::tr("%1, %2 of %3 points")
                                   .arg(verdict.headline)
                                   .arg(report[u"points"].toInt())
                                   .arg(report[u"max_points"].toInt());
    }
    verdict.detail.replace(
        QString::fromUtf8(checkedFileName), QString::fromStdString(code.fileName));
    if (!verdict.detail.isEmpty())
        verdict.detail[0] = verdict.detail[0].toUpper();
    return verdict;
}

} // namespace ringside
