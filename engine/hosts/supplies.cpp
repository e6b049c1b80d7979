// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/hosts/supplies.h"

#include "engine/base/error.h"
#include "engine/data/dataset.h"
#include "engine/process/run_directory.h"

#include "engine/scenario/schema/json_text.h"
#include <QCryptographicHash>
#include <QDir>
#include <QStandardPaths>
#include <QSysInfo>

#include <algorithm>

namespace ringside {

namespace {

/// Empty: it cannot be read, or is no file.
std::string sha256Of(const std::filesystem::path& path) {
    std::error_code ignored;

    QCryptographicHash hash(QCryptographicHash::Sha256);
    if (!std::filesystem::is_regular_file(path, ignored))
        return {};
    std::ifstream file(path, std::ios::binary); // QFile cannot open names that are not UTF-8
    std::string piece(longestPiece, '\0');
    while (file.read(piece.data(), longestPiece) || file.gcount() > 0)
        hash.addData(QByteArrayView(piece.data(), file.gcount()));
    return file.eof() ? hash.result().toHex().toStdString() : "";
}

/// In the cache, or else in the temporary folder. XDG_RUNTIME_DIR is not meant for large files.
std::unique_ptr<RunDirectory> makeDownloadFolder(const std::vector<Supply>& supplies) {
    std::uintmax_t bytes = 0;
    for (const Supply& supply : supplies)
        bytes += static_cast<std::uintmax_t>(supply.bytes);
    // Per host, because stale folders are recognized by process id and the cache may be shared.
    const std::string cache
        = QStandardPaths::writableLocation(QStandardPaths::GenericCacheLocation).toStdString()
        + "/ringside/received/" + QSysInfo::machineHostName().toStdString();
    const std::string temporary = QDir::tempPath().toStdString();
    std::error_code ignored;
    std::filesystem::create_directories(cache, ignored);
    RunDirectory::removeStale(cache);
    for (const std::string& base : {cache, temporary}) {
        try {
            if (std::filesystem::space(base, ignored).available >= bytes)
                return std::make_unique<RunDirectory>(base, RunDirectory::Use::Files);
        } catch (const Error&) {
            continue; // not writable
        }
    }
    throw Error("cannot store the run's data (" + std::to_string(bytes / 1'000'000) + " MB) in "
        + cache + " or " + temporary
        + "; set XDG_CACHE_HOME to a writable folder with enough space");
}

Supply supplyOf(const std::filesystem::path& path) {
    std::error_code error;
    const std::uintmax_t bytes = std::filesystem::file_size(path, error);
    const Supply supply{path, static_cast<std::int64_t>(bytes), error ? "" : sha256Of(path)};
    if (supply.sha256.empty())
        throw FileError("cannot read " + path.string() + ", which other machines need");
    return supply;
}

bool isHere(const Supply& supply) {
    std::error_code error;
    const std::uintmax_t bytes = std::filesystem::file_size(supply.path, error);
    return !error && static_cast<std::int64_t>(bytes) == supply.bytes
        && sha256Of(supply.path) == supply.sha256;
}

} // namespace

std::vector<Supply> suppliesOf(const DataSettings& data, const std::filesystem::path& start) {
    std::vector<Supply> supplies;
    for (const std::string& path : filesOf(data, Part::Train))
        supplies.push_back(supplyOf(std::filesystem::absolute(path)));
    if (std::error_code ignored; std::filesystem::exists(start, ignored))
        supplies.push_back(supplyOf(start));
    return supplies;
}

std::string toJson(const std::vector<Supply>& supplies) {
    nlohmann::json listing = nlohmann::json::array();
    for (const Supply& supply : supplies)
        listing.push_back(
            {{"path", supply.path.string()}, {"bytes", supply.bytes}, {"sha256", supply.sha256}});
    return jsonText(listing);
}

std::string pieceOf(const Supply& supply, std::int64_t offset) {
    std::string piece(
        static_cast<std::size_t>(std::clamp<std::int64_t>(supply.bytes - offset, 0, longestPiece)),
        '\0');
    std::ifstream file(supply.path, std::ios::binary);
    file.seekg(offset);
    if (!file.read(piece.data(), static_cast<std::streamsize>(piece.size())))
        throw FileError("cannot read " + supply.path.string() + " any more");
    return piece;
}

Delivery::Delivery(std::string_view listing) {
    try {
        for (const nlohmann::json& file : parsedJson(listing))
            m_supplies.push_back(
                {file.at("path").get<std::string>(), file.at("bytes"), file.at("sha256")});
    } catch (const nlohmann::json::exception&) {
        throw Error("received a malformed file list from the coordinator");
    }
    for (const Supply& supply : m_supplies)
        if (const std::string name = supply.name(); name.empty() || name == "." || name == "..")
            throw Error("the coordinator sent an invalid file name");
    m_hasData = std::ranges::all_of(
        m_supplies, [&](const Supply& supply) { return isStart(supply) || isHere(supply); });
    if (m_hasData)
        std::erase_if(m_supplies, [&](const Supply& supply) { return !isStart(supply); });
    if (!m_supplies.empty())
        m_directory = makeDownloadFolder(m_supplies);
}

bool Delivery::isStart(const Supply& supply) const {
    return supply.name() == RunDirectory::startName;
}

std::filesystem::path Delivery::targetOf(const Supply& supply) const {
    return isStart(supply) ? m_directory->path() / supply.name()
                           : m_directory->path() / RunDirectory::dataName / supply.name();
}

std::optional<Delivery::Wish> Delivery::next() const {
    if (m_current == m_supplies.size())
        return std::nullopt;
    return Wish{static_cast<int>(m_current), m_written};
}

void Delivery::take(std::string_view piece) {
    if (m_current == m_supplies.size())
        throw Error("the coordinator sent more data than requested");
    const Supply& supply = m_supplies[m_current];
    const std::filesystem::path target = targetOf(supply);
    if (m_written == 0) {
        std::error_code ignored;
        std::filesystem::create_directory(target.parent_path(), ignored);
        m_file.open(target, std::ios::binary);
    }
    if (!m_file.write(piece.data(), static_cast<std::streamsize>(piece.size())))
        throw Error("not enough disk space for the run's data ("
            + std::to_string(supply.bytes / 1'000'000) + " MB) in " + m_directory->path().string());
    m_written += static_cast<std::int64_t>(piece.size());
    if (m_written >= supply.bytes || piece.empty())
        finishFile();
}

void Delivery::finishFile() {
    m_file.close();
    const Supply& supply = m_supplies[m_current];
    if (!m_file || sha256Of(targetOf(supply)) != supply.sha256)
        throw Error(supply.name() + " was corrupted in transfer");
    ++m_current;
    m_written = 0;
}

void Delivery::redirect(NodeConfiguration& configuration) const {

    if (!configuration.start.empty()) {
        if (!m_directory)
            throw Error("the coordinator did not send the initial weights");
        configuration.start = m_directory->startFile();
    }
    DataSettings& data = configuration.scenario.data;
    if (m_hasData || m_supplies.empty())
        return;
    const std::filesystem::path folder = m_directory->path() / RunDirectory::dataName;
    if (data.source == DataSource::Csv) {
        data.path = (folder / m_supplies.front().name()).string();
    } else {
        data.source = DataSource::Idx;
        data.path = folder.string();
    }
}

} // namespace ringside
