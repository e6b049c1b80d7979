// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/import/benchmark_reader.h"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <cmath>
#include <optional>
#include <span>
#include <utility>

namespace ringside {

namespace {

using Cells = std::span<const std::string>;

/// NaN unless the whole cell is a number.
double cellNumber(std::string_view cell) {
    double value = 0;
    const auto [end, error] = std::from_chars(cell.data(), cell.data() + cell.size(), value);
    return error == std::errc() && end == cell.data() + cell.size() && std::isfinite(value) ? value
                                                                                            : NAN;
}

bool isCount(std::string_view cell) {
    return !cell.empty() && cell.find_first_not_of("0123456789") == cell.npos;
}

bool isDecimal(std::string_view cell) {
    return cell.find('.') != cell.npos && cellNumber(cell) >= 0;
}

bool isNcclType(std::string_view cell) {
    constexpr std::string_view types[]{
        "float", "half", "double", "bfloat", "int", "uint", "char", "f8", "fp8"};
    return std::ranges::any_of(
        types, [cell](std::string_view type) { return cell.starts_with(type); });
}

bool hasCell(Cells cells, std::string_view text) {
    return std::ranges::find(cells, text) != cells.end();
}

/// -1 if no count follows `label`.
int countAfter(Cells cells, std::string_view label) {
    for (std::size_t i = 1; i < cells.size(); ++i)
        if (cells[i - 1] == label && isCount(cells[i]) && cells[i].size() <= 6)
            return std::stoi(cells[i]);
    return -1;
}

/// Splits at white space, comment and Markdown marks, and after a launcher's "[1,0]<stdout>:".
std::vector<std::string> splitCells(std::string_view line) {
    std::vector<std::string> cells;
    bool inCell = false, inColourCode = false;
    for (const char c : line)
        if (inColourCode || c == '\x1b') {
            inColourCode = std::isalpha(c) == 0;
        } else if (c <= ' ' || c == '#' || c == '|' || c == '`' || c == '>') {
            inCell = false;
        } else {
            if (!inCell)
                cells.emplace_back();
            cells.back() += c;
            inCell = c != ':' && c != ']';
        }
    return cells;
}

/// Drops rank labels and timestamps.
Cells withoutPrefix(Cells cells) {
    std::size_t start = 0;
    for (std::size_t i = 0; i < cells.size(); ++i)
        if (cells[i].ends_with(':') || cells[i].ends_with(']') || cells[i].ends_with('Z')
            || (i > 1 && cells[i - 1].size() == 3 && cells[i - 1].ends_with(':')
                && cells[i - 2].ends_with(':')))
            start = i + 1;
    return cells.subspan(start);
}

/// NCCL's "host:pid:tid [0] NCCL INFO ..." can start in the middle of a row.
std::string_view withoutLog(std::string_view line) {
    std::size_t end = std::min(line.find(" NCCL INFO"), line.find(" NCCL WARN"));
    if (end == line.npos)
        return line;
    for (int word = 0; word < 2; ++word) {
        end = line.substr(0, end).rfind(' ');
        if (end == line.npos)
            return {};
    }
    line = line.substr(0, end);
    return line.ends_with(']') ? line.substr(0, line.rfind('[')) : line;
}

class BenchmarkParser {
public:
    explicit BenchmarkParser(std::string path)
        : m_path(std::move(path)) { }
    void feed(std::string_view text);
    bool recognized() const { return m_recognized; }
    std::vector<BenchmarkRun> finish(ImportNotes& notes);

private:
    void readLine();
    void readCommand(Cells cells);
    bool readHeading(Cells cells);
    bool readNcclRow(Cells cells);
    void readNcclTimes(Cells cells);
    void readOsuRow(Cells cells);
    void addRow(BenchmarkRow row);
    void skipRow(std::int64_t line);
    void dropPendingRow();
    void endTable();

    std::string m_path, m_line, m_osuType;
    std::vector<BenchmarkRun> m_runs;
    BenchmarkRun m_run;
    std::optional<BenchmarkRow> m_pending; ///< its times have not been read yet
    double m_timeUnit = 1e-6;
    int m_launchedRanks = 0;
    std::int64_t m_lineNumber = 0, m_pendingLine = 0, m_rows = 0, m_skipped = 0, m_firstSkipped = 0;
    bool m_recognized = false, m_wrongResults = false, m_afterReturn = false, m_atEnd = false;
};

void BenchmarkParser::feed(std::string_view text) {
    constexpr std::size_t maxLine = 8192;
    for (const char c : text) {
        if (c == '\r' || (c == '\n' && !m_afterReturn))
            readLine();
        else if (c != '\n' && m_line.size() < maxLine)
            m_line += c;
        m_afterReturn = c == '\r';
    }
}

void BenchmarkParser::readLine() {
    ++m_lineNumber;
    if (m_line.empty())
        return;
    if (m_run.rows.empty() && m_line.find("Init COMPLETE") != m_line.npos)
        m_run.workers = std::max(m_run.workers, countAfter(splitCells(m_line), "nranks"));
    const std::vector<std::string> cells = splitCells(withoutLog(m_line));
    m_line.clear();
    if (readNcclRow(cells) || readHeading(cells))
        return;
    readCommand(cells);
    const Cells values = withoutPrefix(cells);
    if (values.empty() || std::isnan(cellNumber(values[0])))
        return;
    if (m_run.isOsu)
        readOsuRow(values);
    else if (m_pending)
        readNcclTimes(values);
    else if (!m_run.rows.empty() && (m_atEnd || values.size() > 8))
        skipRow(m_lineNumber);
}

void BenchmarkParser::readCommand(Cells cells) {
    for (std::size_t i = 0; i < cells.size(); ++i) {
        const bool started = (i > 0 && cells[i - 1] == "starting:")
            || (i + 1 < cells.size() && cells[i + 1].starts_with('-'));
        if (cells[i].ends_with("_perf") && started) {
            endTable();
            m_run.name = cells[i].substr(cells[i].rfind('/') + 1, 60);
        } else if (cells[i].ends_with("_allreduce")) {
            m_launchedRanks = std::max(
                {0, countAfter(cells.first(i), "-np"), countAfter(cells.first(i), "-n")});
        }
    }
}

bool BenchmarkParser::readHeading(Cells cells) {
    const auto osu = std::ranges::find(cells, "OSU"), test = std::find(osu, cells.end(), "Test");
    if (test != cells.end() && osu == cells.end() - std::ssize(withoutPrefix(cells))) {
        endTable();
        m_run = {m_path, "OSU", true, 0, {}};
        std::for_each(
            osu + 1, test + 1, [this](const std::string& word) { m_run.name += ' ' + word; });
        if (hasCell(cells, "Allreduce"))
            m_run.workers = std::exchange(m_launchedRanks, 0);
    } else if (hasCell(cells, "Size") && hasCell(cells, "Avg") && hasCell(cells, "Latency(us)")) {
        if (!m_run.isOsu)
            endTable();
        m_run.isOsu = true;
    } else if (m_run.isOsu && hasCell(cells, "Datatype:")) {
        m_osuType = cells.back().substr(0, std::min<std::size_t>(cells.back().find('.'), 30));
    } else if (hasCell(cells, "nThread") && hasCell(cells, "nGpus")) {
        endTable();
        m_run.workers = 0;
    } else if (const int rank = countAfter(cells, "Rank");
               rank >= 0 && (hasCell(cells, "device") || hasCell(cells, "Pid"))) {
        endTable();
        m_run.workers = std::max(m_run.workers, rank + 1);
        return true; // training logs have such lines too
    } else if (hasCell(cells, "algbw") && hasCell(cells, "busbw") && hasCell(cells, "type")) {
        endTable();
        m_timeUnit = hasCell(cells, "res") ? 1e-3 : 1e-6; // the oldest layout has milliseconds
        if (hasCell(cells, "cputime"))
            m_run.name = "nccl-tests -C 1 (cputime)";
    } else {
        return false;
    }
    m_recognized = true;
    return true;
}

bool BenchmarkParser::readNcclRow(Cells cells) {
    for (std::size_t i = 2; i < cells.size(); ++i)
        if (isCount(cells[i - 2]) && isCount(cells[i - 1]) && isNcclType(cells[i])) {
            if (m_run.isOsu)
                endTable();
            dropPendingRow();
            m_pending = BenchmarkRow{
                cellNumber(cells[i - 2]), 0, cells[i].substr(0, 15), {}, cellNumber(cells[i - 1])};
            m_pendingLine = m_lineNumber;
            readNcclTimes(cells.subspan(i + 1));
            return true;
        }
    return false;
}

/// Reads "[redop] [root] time algbw busbw [#wrong]". The out-of-place columns come first.
void BenchmarkParser::readNcclTimes(Cells cells) {
    if (!m_pending)
        return;
    BenchmarkRow& row = *m_pending;
    if (!cells.empty() && std::islower(cells[0][0]) != 0) {
        row.operation = cells[0].substr(0, 15);
        cells = cells.subspan(1);
    }
    row.hasRoot = cells.size() > 4 && isCount(cells[0])
        && std::ranges::all_of(cells.subspan(1, 3), isDecimal) && !isDecimal(cells[4]);
    if (row.hasRoot || (!cells.empty() && cells[0] == "-1"))
        cells = cells.subspan(1);
    while (!cells.empty() && cells[0] == "N/A")
        cells = cells.subspan(1);
    if (cells.size() < (m_atEnd ? 4U : 3U)
        || !(cellNumber(cells[1]) >= 0 && cellNumber(cells[2]) >= 0))
        return;
    row.seconds = cellNumber(cells[0]) * m_timeUnit;
    row.algorithmBandwidth = cellNumber(cells[1]);
    row.busBandwidth = cellNumber(cells[2]);
    for (const std::size_t column : {3U, 7U})
        m_wrongResults |= cells.size() > 7 && cellNumber(cells[column]) >= 1;
    m_recognized |= row.operation == "sum" || row.operation == "none";
    addRow(std::move(row));
    m_pending.reset();
}

void BenchmarkParser::readOsuRow(Cells cells) {
    // Times have two decimals, unless the file ends within one.
    if (cells.size() < 2 || !isCount(cells[0])
        || (m_atEnd && cells.size() == 2
            && (!isDecimal(cells[1]) || cells[1].size() - cells[1].find('.') < 3)))
        return skipRow(m_lineNumber);
    m_wrongResults |= hasCell(cells, "Fail");
    addRow({cellNumber(cells[0]), cellNumber(cells[1]) * 1e-6, m_osuType, {}});
}

void BenchmarkParser::addRow(BenchmarkRow row) {
    if (row.bytes == 0)
        return;
    if (!(row.bytes <= 1e13 && row.seconds >= 1e-9 && row.seconds <= 3600))
        return skipRow(m_lineNumber);
    if (++m_rows > 200'000)
        throw ImportError(ImportIssue::TooManyEvents, {m_path});
    m_run.rows.push_back(std::move(row));
}

void BenchmarkParser::skipRow(std::int64_t line) {
    if (m_skipped++ == 0)
        m_firstSkipped = line;
}

void BenchmarkParser::dropPendingRow() {
    if (std::exchange(m_pending, std::nullopt))
        skipRow(m_pendingLine);
}

/// The headings of nccl-tests accumulate until they have rows.
void BenchmarkParser::endTable() {
    dropPendingRow();
    if (m_run.rows.empty() && !m_run.isOsu)
        return;
    if (m_runs.size() >= 10'000)
        throw ImportError(ImportIssue::TooManyEvents, {m_path});
    m_run.path = m_path;
    m_runs.push_back(std::exchange(m_run, {}));
    m_osuType.clear();
}

std::vector<BenchmarkRun> BenchmarkParser::finish(ImportNotes& notes) {
    m_atEnd = true;
    readLine();
    endTable();
    if (!m_recognized || m_runs.empty())
        throw ImportError(
            m_recognized ? ImportIssue::NoRows : ImportIssue::UnknownFormat, {m_path});
    if (m_skipped > 0)
        notes.push_back({ImportIssue::SkippedRows, {m_path, m_firstSkipped, m_skipped}});
    if (m_wrongResults)
        notes.push_back({ImportIssue::WrongResults, {m_path}});
    return std::move(m_runs);
}

bool startsAsBinary(std::string_view text) {
    return text.substr(0, 64).find('\0') != text.npos;
}

} // namespace

bool looksLikeBenchmark(std::string_view text) {
    constexpr std::string_view hints[]{"OSU", "Latency(us)", "nThread", "busbw", " sum "};
    if (startsAsBinary(text) || std::ranges::none_of(hints, [text](std::string_view hint) {
            return text.find(hint) != text.npos;
        }))
        return false;
    BenchmarkParser parser("");
    parser.feed(text);
    return parser.recognized();
}

std::vector<BenchmarkRun> readBenchmarks(ChunkReader& reader, ImportNotes& notes) {
    if (startsAsBinary(reader.chunk()))
        throw ImportError(ImportIssue::UnknownFormat, {reader.path()});
    BenchmarkParser parser(reader.path());
    do
        parser.feed(reader.chunk());
    while (reader.next());
    return parser.finish(notes);
}

} // namespace ringside
