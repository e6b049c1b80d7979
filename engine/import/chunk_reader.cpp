// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/import/chunk_reader.h"

#include "engine/base/text_encoding.h"
#include "engine/import/import_note.h"

#include <fcntl.h>
#include <unistd.h>
#include <zlib.h>

#include <cerrno>
#include <cstring>
#include <filesystem>

namespace ringside {

ChunkReader::ChunkReader(std::string path, Progress progress)
    : m_path(std::move(path))
    , m_progress(std::move(progress))
    , m_file(nullptr, gzclose) {
    std::error_code ignored;
    if (std::filesystem::is_other(m_path, ignored) && !std::filesystem::is_fifo(m_path, ignored))
        throw ImportError(ImportIssue::UnknownFormat, {m_path});
    // A blocking open would wait forever for a pipe that has no writer.
    const int descriptor = open(m_path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC);
    if (descriptor < 0)
        throw ImportError(ImportIssue::Unreadable, {m_path, std::string(std::strerror(errno))});
    fcntl(descriptor, F_SETFL, 0);
    m_file.reset(gzdopen(descriptor, "rb"));
    if (!m_file) {
        close(descriptor);
        throw std::bad_alloc();
    }
    if (!next())
        throw ImportError(ImportIssue::Truncated, {m_path});
}

bool ChunkReader::next() {
    constexpr unsigned chunkBytes = 256U << 10;
    m_chunk.resize(chunkBytes);
    const int count = gzread(m_file.get(), m_chunk.data(), chunkBytes);
    int status = Z_OK;
    gzerror(m_file.get(), &status);
    if (count < 0)
        throw ImportError(ImportIssue::Unreadable,
            {m_path,
                std::string(
                    status == Z_ERRNO ? std::strerror(errno) : "its gzip data is damaged")});
    if (count == 0 && status == Z_BUF_ERROR)
        throw ImportError(ImportIssue::Truncated, {m_path});
    m_chunk.resize(std::size_t(count));
    m_bytesRead += m_chunk.size();
    if (m_bytesRead > maxBytes)
        throw ImportError(ImportIssue::FileTooLarge, {m_path});
    if (m_encoding.empty())
        m_encoding = decodeText(m_chunk.substr(0, 4096)).encoding;
    if (m_encoding.starts_with("UTF-16") || m_encoding.starts_with("UTF-32"))
        m_chunk = decodeText(std::move(m_chunk), m_encoding).text;
    for (char& c : m_chunk)
        c = (c & 0x80) != 0 ? ' ' : c;
    if (m_progress)
        m_progress(gzoffset(m_file.get()));
    return !m_chunk.empty();
}

} // namespace ringside
