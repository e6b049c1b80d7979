// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/session/edit_check.h"

#include "engine/answer/short_simulation.h"
#include "engine/data/dataset.h"
#include "engine/scenario/adaptation/scenario_request.h"
#include "engine/words/error_text.h"

#include <QCoreApplication>
#include <QFileInfo>

#include <algorithm>

namespace ringside {

namespace {

struct EditCheckText {
    Q_DECLARE_TR_FUNCTIONS(Validation)
};

bool hasDataFiles(const DataSettings& data) {
    try {
        return std::ranges::all_of(filesOf(data, Part::Train), [](const std::string& path) {
            const QFileInfo file(QString::fromStdString(path));
            return file.isFile() && file.isReadable();
        });
    } catch (const FileError&) {
        return false;
    }
}

} // namespace

QString missingDataText(const Scenario& scenario) {
    const DataSettings& data = scenario.data;
    if (data.path.empty() || needsSimulation(scenario) || hasDataFiles(data))
        return {};
    return (data.source == DataSource::Csv
            ? EditCheckText::tr("There is no readable file “%1”.")
            : EditCheckText::tr("“%1” must be a folder with the IDX files of one dataset."))
        .arg(QString::fromStdString(data.path));
}

QString editError(const Scenario& before, const Scenario& after) {
    const DataSettings& data = after.data;
    // The file and the layers for another dataset can be entered only after it has been chosen.
    if (data.source != before.data.source)
        return data.source == DataSource::FashionMnist && !hasDataFiles(data)
            ? EditCheckText::tr("Install the package dataset-fashion-mnist first.")
            : QString();
    if (data.path != before.data.path && !missingDataText(after).isEmpty())
        return missingDataText(after);
    const std::vector<Fault> errors = runErrors(after);
    if (errors.empty())
        return {};
    const std::vector<Fault> known = runErrors(before);
    // A repair may uncover errors in other settings.
    const bool repairs = std::ranges::any_of(
        known, [&](const Fault& old) { return std::ranges::count(errors, old) == 0; });
    const PathSet changed = changedPaths(before, after);
    for (const Fault& error : errors)
        if (std::ranges::count(known, error) == 0
            && (!repairs || changed.contains(error.path.substr(0, error.path.find('[')))))
            return errorText(error);
    return {};
}

} // namespace ringside
