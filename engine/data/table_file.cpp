// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/data/table_file.h"

#include "engine/data/data_summary.h"
#include "engine/data/file_version.h"
#include "engine/data/idx.h"
#include "engine/data/shared_dataset.h"

#include <deque>
#include <mutex>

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
        TableData table = encodeTable(parseTable(std::move(bytes), data), data, task);
        table.report.checksum = checksum;
        return std::make_shared<const LoadedTable>(LoadedTable{table.report,
            shareDataset(*datasetOf(std::move(table.train), table.report)),
            datasetOf(std::move(table.test), table.report)});
    } catch (const TableError& error) {
        throw FileError(data.path + ": " + error.message());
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
    if (cache.size() > 1)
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
    return loadTable(
        scenario.data, isRegression(scenario) ? TableTask::Regression : TableTask::Classification);
}

} // namespace ringside
