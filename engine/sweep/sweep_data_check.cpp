// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/sweep/sweep_data_check.h"

#include "engine/base/export_file.h"
#include "engine/base/file_text.h"
#include "engine/results/data_check.h"
#include "engine/scenario/schema/json_text.h"

#include <filesystem>

namespace ringside {

SweepDataCheck::SweepDataCheck(
    const std::string& folder, const std::vector<SweepPoint>& points, bool resume)
    : m_file(std::filesystem::path(folder) / "data-checksums.json") {
    for (const SweepPoint& point : points) {
        const DataSettings& data = point.scenario.data;
        if ((data.source == DataSource::Csv || data.source == DataSource::Idx)
            && m_indices.emplace(data.path, m_current.size()).second)
            m_current.push_back(currentChecksum(data));
    }
    if (std::error_code ignored; resume && std::filesystem::exists(m_file, ignored))
        for (const auto& checksum : parsedJsonIfAny(fileText(m_file, largestScenarioText)))
            m_used.push_back(checksum.is_string() ? checksum.get<std::string>() : "");
    m_used.resize(m_current.size());
    for (const auto& [path, index] : m_indices)
        requireUnchanged(path, m_current[index]);
}

void SweepDataCheck::requireUnchanged(const std::string& path, const std::string& checksum) const {
    if (checksumsDiffer(m_used[m_indices.at(path)], checksum))
        throw FileError(
            phrase("The data in %1 has changed since this sweep started, so further runs would not "
                   "be comparable. Restore the data, or start a new sweep in another folder.",
                {path}));
}

void SweepDataCheck::addRun(const DataSettings& data, const std::string& checksum) {
    const auto found = m_indices.find(data.path);
    if (found == m_indices.end())
        return;
    requireUnchanged(data.path, checksum);
    if (std::string& used = m_used[found->second]; used.empty()) {
        used = checksum.empty() ? m_current[found->second] : checksum;
        writeFile(m_file, jsonText(nlohmann::json(m_used)) + '\n', Links::Replace);
    }
}

} // namespace ringside
