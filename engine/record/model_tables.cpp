// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/record/model_tables.h"

#include "engine/record/checked_row.h"
#include "engine/record/run_file.h"
#include "engine/record/schema.h"
#include "engine/record/sql.h"

#include <sqlite3.h>

#include <algorithm>
#include <cstring>

namespace ringside {

std::string modelTableStatements() {
    return R"sql(
CREATE TABLE dataset ( /* one row if the run read a table or IDX files */
    checksum TEXT NOT NULL /* length and CRC-32 of the content */,
    json TEXT NOT NULL /* how it was read: label, classes, scaling and dropped columns */);
CREATE TABLE weights ( /* the model that the last evaluation scored, written when the run ends */
    part INTEGER PRIMARY KEY /* position of this part, from 0 */,
    data BLOB NOT NULL /* little-endian float32: each layer's matrix, row by row, then its biases */);
)sql";
}

void insertRecordedData(const Database& database, const RecordedData& data) {
    if (!data.checksum.empty())
        Statement(database, "INSERT INTO dataset VALUES (?, ?)").run(data.checksum, data.json);
}

void insertWeights(const Database& database, std::span<const float> weights) {
    constexpr std::size_t partSize = 1 << 20; // readers limit the size of a value
    for (int part = 0; !weights.empty(); ++part) {
        const auto values = weights.first(std::min(partSize, weights.size()));
        Statement(database, "INSERT INTO weights VALUES (?, ?)")
            .run(part, Blob{std::as_bytes(values)});
        weights = weights.subspan(values.size());
    }
}

RecordedData readRecordedData(const std::string& runFile) {
    RunFile file(runFile);
    try {
        if (!hasTable(file.database(), "dataset"))
            return {};
        Statement statement(file.database(), "SELECT 1, checksum, json FROM dataset LIMIT 1");
        if (!statement.next())
            return {};
        CheckedRow row(statement, runFile, "dataset");
        return {row.text("checksum", longestText), row.text("json", longestScenario)};
    } catch (const DatabaseError& error) {
        throw readFailure(runFile, error);
    }
}

std::vector<float> readStoredWeights(const std::string& runFile, std::int64_t parameters) {
    RunFile file(runFile);
    std::vector<float> weights;
    try {
        if (!hasTable(file.database(), "weights"))
            return {};
        Statement statement(file.database(), "SELECT data FROM weights ORDER BY part");
        while (std::ssize(weights) <= parameters && statement.next()) {
            const void* bytes = sqlite3_column_blob(statement.handle(), 0);
            const auto count
                = std::size_t(sqlite3_column_bytes(statement.handle(), 0)) / sizeof(float);
            if (count == 0)
                break;
            weights.resize(weights.size() + count);
            std::memcpy(&weights[weights.size() - count], bytes, count * sizeof(float));
            file.allowSeconds(readingSeconds);
        }
    } catch (const DatabaseError& error) {
        throw readFailure(runFile, error);
    }
    if (!weights.empty() && std::ssize(weights) != parameters)
        throw FileError(phrase("%1 is damaged: its weights do not fit model.layers.", {runFile}));
    return weights;
}

} // namespace ringside
