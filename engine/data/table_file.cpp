// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/data/table_file.h"

#include "engine/data/csv.h"
#include "engine/data/data_summary.h"
#include "engine/data/file_version.h"
#include "engine/data/idx.h"
#include "engine/data/shared_dataset.h"

#include <algorithm>
#include <deque>
#include <mutex>
#include <tuple>

namespace ringside {

namespace {

std::shared_ptr<const Dataset> datasetOf(TableSamples samples, const TableReport& report) {
    return std::make_shared<const Dataset>(
        Dataset{.samples = std::ssize(samples.labels) + std::ssize(samples.targets),
            .features = int(report.inputs.size()),
            .classes = int(report.classes.size()),
            .outputs = report.classes.empty() ? 1 : 0,
            .values = SharedArray(std::move(samples.inputs)),
            .labels = SharedArray(std::move(samples.labels)),
            .targets = SharedArray(std::move(samples.targets))});
}

std::shared_ptr<const LoadedTable> readTableFile(const DataSettings& data, TableTask task) {
    std::string bytes = tableBytes(data.path);
    const std::string checksum = contentChecksum(bytes);
    try {
        TableData table = data.reader == 1
            ? readLegacyTable(bytes, data.path, task == TableTask::Regression)
            : encodeTable(parseTable(std::move(bytes), data), data, task);
        table.report.checksum = checksum;
        return std::make_shared<const LoadedTable>(LoadedTable{table.report,
            shareDataset(*datasetOf(std::move(table.train), table.report)),
            datasetOf(std::move(table.test), table.report)});
    } catch (const TableError& error) {
        throw FileError(data.path + ": " + error.what());
    }
}

struct CachedTable {
    DataSettings settings;
    TableTask task;
    FileVersion version;
    std::shared_ptr<const LoadedTable> table;
};

struct TableCache {
    std::mutex mutex;
    std::deque<CachedTable> tables;
};

TableCache& tableCache() {
    static TableCache cache;
    return cache;
}

bool fitsModel(const LoadedTable& table, const Scenario& scenario) {
    return checkAgainstModel(*table.train, scenario).empty();
}

/// The table as another reader version reads it, if that fits model.layers; otherwise null. Version
/// 1 has no settings, so it is tried only if the scenario leaves them at their defaults.
std::shared_ptr<const LoadedTable> otherVersion(
    const Scenario& scenario, TableTask task, const TableNote& legacyNote) {
    const int named = scenario.data.reader;
    DataSettings plain{scenario.data.source, scenario.data.path, scenario.data.deal};
    plain.reader = named;
    for (const int version : {2, 1, 3, latestTableReader}) { // the order keeps earlier choices
        if (named == 1 || version == named || (version == 1 && plain != scenario.data))
            continue;
        DataSettings data = scenario.data;
        data.reader = version;
        std::shared_ptr<LoadedTable> table;
        try {
            table = std::make_shared<LoadedTable>(*loadTable(data, task));
        } catch (const Error&) {
            continue;
        }
        table->report.notes.push_back(
            version == 1 ? legacyNote : tableNote(TableIssue::OtherReader, named, version));
        if (fitsModel(*table, scenario))
            return table;
    }
    return nullptr;
}

} // namespace

std::string tableBytes(const std::string& path) {
    const std::vector<std::uint8_t> content = readMaybeGzip(path);
    return {reinterpret_cast<const char*>(content.data()), content.size()};
}

std::shared_ptr<const LoadedTable> loadTable(const DataSettings& data, TableTask task) {
    auto& [mutex, cache] = tableCache();
    const std::lock_guard lock(mutex);
    const FileVersion version = FileVersion::of(data.path);
    for (const CachedTable& entry : cache) {
        const TableTask inferred = entry.table->report.classes.empty() ? TableTask::Regression
                                                                       : TableTask::Classification;
        if (entry.version == version && entry.settings == data
            && (task == entry.task || task == inferred))
            return entry.table;
    }
    const bool settled = version.isSettled();
    // A third entry is for a table that is tried with every reader version.
    while (cache.size() > 2 || (cache.size() > 1 && cache.front().settings.reader == data.reader))
        cache.pop_front();
    auto table = readTableFile(data, task);
    if (settled)
        cache.push_back({data, task, version, table});
    return table;
}

void forgetTables() {
    const std::lock_guard lock(tableCache().mutex);
    tableCache().tables.clear();
}

std::shared_ptr<const LoadedTable> loadTable(const Scenario& scenario) {
    const TableTask task
        = isRegression(scenario) ? TableTask::Regression : TableTask::Classification;
    std::shared_ptr<const LoadedTable> table;
    try {
        table = loadTable(scenario.data, task);
    } catch (const FileError& error) {
        std::string_view cause = error.what();
        if (cause.starts_with(scenario.data.path + ": "))
            cause.remove_prefix(scenario.data.path.size() + 2);
        if (auto other = otherVersion(scenario, task, tableNote(TableIssue::LegacyOnly, cause)))
            return other;
        throw;
    }
    if (fitsModel(*table, scenario))
        return table;
    const auto other = otherVersion(scenario, task,
        tableNote(TableIssue::LegacyReader, table->report.inputs.size(), table->report.outputs()));
    return other ? other : table;
}

} // namespace ringside
