// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/import/benchmark_json.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <cstdlib>
#include <sstream>
#include <tuple>
#include <utility>

namespace ringside {

namespace {

/// Null if there is no such member.
const nlohmann::json& jsonMember(const nlohmann::json& object, const char* key) {
    static const nlohmann::json missing;
    const auto found = object.find(key);
    return found == object.end() ? missing : *found;
}

std::string memberText(const nlohmann::json& object, const char* key) {
    const nlohmann::json& value = jsonMember(object, key);
    return value.is_string() ? value.get<std::string>().substr(0, 60) : std::string();
}

/// Both programs write some numbers as strings. NaN if it is missing or "N/A".
double memberNumber(const nlohmann::json& object, const char* key) {
    if (const nlohmann::json& value = jsonMember(object, key); value.is_number())
        return value.get<double>();
    const std::string text = memberText(object, key);
    char* end = nullptr;
    const auto value = double(std::strtoll(text.c_str(), &end, 10));
    return end == text.c_str() ? NAN : value;
}

int memberCount(const nlohmann::json& object, const char* key) {
    const double value = memberNumber(object, key);
    return value >= 0 && value <= 1e6 ? int(value) : 0;
}

class JsonBenchmarks {
public:
    explicit JsonBenchmarks(std::string path)
        : m_path(std::move(path)) { }
    void add(const nlohmann::json& document);
    bool empty() const { return m_runs.empty() && m_rcclRuns.empty(); }
    std::vector<BenchmarkRun> finish(ImportNotes& notes);

private:
    void addRcclResult(const nlohmann::json& result);
    void addNcclRun(const nlohmann::json& document);
    void addRow(BenchmarkRun& run, BenchmarkRow row);

    std::string m_path;
    std::vector<BenchmarkRun> m_runs;
    /// By collective, worker count and whether it ran in place.
    std::map<std::tuple<std::string, int, bool>, BenchmarkRun> m_rcclRuns;
    int m_invalid = 0;
    bool m_wrongResults = false;
};

void JsonBenchmarks::add(const nlohmann::json& document) {
    if (document.is_array())
        for (const nlohmann::json& result : document)
            addRcclResult(result);
    else if (jsonMember(document, "results").is_array())
        addNcclRun(document);
    else
        addRcclResult(document);
}

void JsonBenchmarks::addRow(BenchmarkRun& run, BenchmarkRow row) {
    if (row.isPlausible() && row.algorithmBandwidth >= 0 && row.busBandwidth >= 0)
        run.rows.push_back(std::move(row));
    else if (row.bytes != 0)
        ++m_invalid;
}

void JsonBenchmarks::addRcclResult(const nlohmann::json& result) {
    const std::string name = memberText(result, "name");
    const double launched
        = double(memberCount(result, "ranks")) * std::max(1, memberCount(result, "gpusPerRank"));
    const int workers = launched > 0 ? int(std::min(launched, 1e6)) : memberCount(result, "gpus");
    BenchmarkRun& run = m_rcclRuns[{name, workers, memberCount(result, "inPlace") > 0}];
    run.name = name == "AllReduce" ? "all_reduce_perf" : name;
    run.workers = workers;
    m_wrongResults |= memberNumber(result, "wrong") > 0 || memberNumber(result, "#wrong") > 0;
    addRow(run,
        {memberNumber(result, "size"), memberNumber(result, "time") * 1e-6,
            memberText(result, "type"), memberText(result, "redop"), NAN,
            memberNumber(result, "algBw"), memberNumber(result, "busBw")});
}

void JsonBenchmarks::addNcclRun(const nlohmann::json& document) {
    BenchmarkRun& run = m_runs.emplace_back();
    if (const nlohmann::json& arguments = jsonMember(document, "args");
        arguments.is_array() && !arguments.empty() && arguments.front().is_string())
        run.name = ncclTestName(arguments.front().get<std::string>());
    std::map<int, int> groupByRank;
    for (const nlohmann::json& device : jsonMember(jsonMember(document, "config"), "devices"))
        groupByRank[memberCount(device, "rank")] = memberCount(device, "group");
    run.workers = groupByRank.empty() ? 0 : groupByRank.rbegin()->first + 1;
    run.setGroups(groupByRank);
    for (const nlohmann::json& result : jsonMember(document, "results")) {
        const nlohmann::json& outOfPlace = jsonMember(result, "out_of_place");
        const nlohmann::json& inPlace = jsonMember(result, "in_place");
        const nlohmann::json& half = outOfPlace.is_object() ? outOfPlace : inPlace;
        if (half.contains("cpu_time"))
            run.name = "nccl-tests -C 1 (cputime)";
        const double wrong = memberNumber(half, "nwrong");
        const double wrongInPlace = memberNumber(inPlace, "nwrong");
        m_wrongResults |= wrong > 0 || wrongInPlace > 0;
        BenchmarkRow row{memberNumber(result, "size"), memberNumber(half, "time") * 1e-6,
            memberText(result, "type"), memberText(result, "redop"), memberNumber(result, "count"),
            memberNumber(half, "alg_bw"), memberNumber(half, "bus_bw"),
            memberNumber(result, "root") >= 0};
        if (wrong >= 0)
            row.validation
                = wrongInPlace >= 0 ? RowValidation::Both : RowValidation::OutOfPlaceOnly;
        addRow(run, std::move(row));
    }
}

std::vector<BenchmarkRun> JsonBenchmarks::finish(ImportNotes& notes) {
    for (auto& [key, run] : m_rcclRuns)
        if (const auto& [name, workers, inPlace] = key;
            !inPlace || !m_rcclRuns.contains({name, workers, false}))
            m_runs.push_back(std::move(run));
    if (m_runs.empty())
        throw ImportError(ImportIssue::NoRows, {m_path});
    for (BenchmarkRun& run : m_runs)
        run.path = m_path;
    if (m_invalid > 0)
        notes.push_back({ImportIssue::SkippedResults, {m_path, m_invalid}});
    if (m_wrongResults)
        notes.push_back({ImportIssue::WrongResults, {m_path}});
    return std::move(m_runs);
}

} // namespace

bool hasBenchmarkKeys(std::string_view text) {
    constexpr std::string_view keys[]{"\"busBw\"", "\"bus_bw\"", "\"minimum_bytes\""};
    return std::ranges::any_of(
        keys, [text](std::string_view key) { return text.find(key) != text.npos; });
}

std::vector<BenchmarkRun> readJsonBenchmarks(ChunkReader& reader, ImportNotes& notes) {
    constexpr std::size_t maxBytes = 16U << 20;
    std::string text;
    do {
        text += reader.chunk();
        if (text.size() > maxBytes)
            throw ImportError(ImportIssue::TooManyEvents, {reader.path()});
    } while (reader.next());
    std::istringstream stream(text);
    JsonBenchmarks benchmarks(reader.path());
    while (!(stream >> std::ws).eof()) {
        const auto start = std::size_t(std::streamoff(stream.tellg()));
        nlohmann::json document;
        try {
            stream >> document;
        } catch (const nlohmann::json::parse_error& error) {
            const bool truncated = start + error.byte > text.size();
            if (!truncated || benchmarks.empty())
                throw ImportError(truncated ? ImportIssue::Truncated : ImportIssue::BrokenJson,
                    {reader.path(), start + error.byte});
            benchmarks.add(nlohmann::json()); // the last line counts as an invalid result
            break;
        } catch (const nlohmann::json::out_of_range&) {
            throw ImportError(ImportIssue::Oversized, {reader.path()});
        }
        benchmarks.add(document);
    }
    return benchmarks.finish(notes);
}

} // namespace ringside
