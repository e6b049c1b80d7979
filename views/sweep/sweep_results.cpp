// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/sweep/sweep_results.h"

#include "engine/base/file_text.h"
#include "engine/sweep/sweep_time.h"

#include <QDir>

#include <algorithm>

namespace ringside {

std::string SweepResults::cell(
    const std::vector<std::string>& row, const std::string& column) const {
    const auto place = std::ranges::find(columns, column) - columns.begin();
    return place < std::ptrdiff_t(row.size()) ? row[std::size_t(place)] : std::string();
}

double SweepResults::roughSeconds(bool done, int more) const {
    double seconds = 0;
    for (int number = 1; number <= int(rough.size()) * (plan.repeats + more); ++number)
        if (rows.contains(number) == done)
            seconds += rough[std::size_t(number - 1) % rough.size()];
    return seconds;
}

void SweepResults::setPlan(const SweepPlan& wanted) {
    plan = wanted;
    skipped.clear();
    const std::vector<SweepPoint> points = sweepPoints(plan, &skipped);
    runs = points.size();
    columns = sweepColumns(plan);
    rough.assign(placesOf(plan), 0);
    for (const SweepPoint& point : points)
        if (point.repeat == 1)
            rough[std::size_t(point.number - 1)] = roughWallSeconds(point);
}

namespace {

std::string textInFolder(const QString& folder, const char* name) {
    constexpr std::size_t longest = 16 << 20;
    return fileText(QDir(folder).filePath(QLatin1String(name)).toStdString(), longest);
}

SweepResults readSweepFolder(const QString& folder, bool readRunFiles) {
    SweepResults found;
    found.setPlan(sweepFromText(textInFolder(folder, "sweep.json")));
    found.rows = sweepRows(folder.toStdString(), found.plan, &found.fault, readRunFiles);
    found.means = sweepMeans(found.plan, found.rows);
    if (QDir(folder).exists(QLatin1String(notesName)))
        found.notes = QString::fromStdString(textInFolder(folder, notesName));
    return found;
}

} // namespace

SweepResults sweepPreview(const QString& folder) {
    return readSweepFolder(folder, false);
}

SweepResults sweepResults(const QString& folder, const SweepResults& before) {
    SweepResults found = readSweepFolder(folder, true);
    found.model = before.model && sweepText(before.plan) == sweepText(found.plan)
        ? before.model
        : std::make_shared<const SweepModel>(sweepModel(found.plan));
    return found;
}

} // namespace ringside
