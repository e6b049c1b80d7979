// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/data/gzip.h"

#include "engine/base/error.h"

#include <zlib.h>

#include <algorithm>
#include <limits>
#include <new>

namespace ringside {

namespace {

// zlib's stream with its clean-up. It keeps pointers into the content, which must outlive it.
class Inflater {
public:
    Inflater(std::span<const std::uint8_t> content, const std::string& name)
        : m_content(content)
        , m_name(name) {
        constexpr int gzipOnly = 16 + MAX_WBITS;
        if (inflateInit2(&m_stream, gzipOnly) != Z_OK)
            throw std::bad_alloc();
    }
    ~Inflater() { inflateEnd(&m_stream); }
    Inflater(const Inflater&) = delete;
    Inflater& operator=(const Inflater&) = delete;

    // Fills the target as far as the content goes; returns how much it filled.
    std::size_t read(std::span<std::uint8_t> target) {
        std::size_t filled = 0;
        while (filled < target.size() && !m_atEnd) {
            offerInput();
            offerRoom(target.subspan(filled));
            const uInt room = m_stream.avail_out;
            const int status = inflate(&m_stream, Z_NO_FLUSH);
            filled += room - m_stream.avail_out;
            handle(status);
        }
        return filled;
    }

private:
    static constexpr std::size_t largestPiece = std::numeric_limits<uInt>::max();

    void offerInput() {
        if (m_stream.avail_in > 0 || m_offered == m_content.size())
            return;
        const std::size_t piece = std::min(largestPiece, m_content.size() - m_offered);
        m_stream.next_in = const_cast<Bytef*>(m_content.data() + m_offered); // zlib only reads it
        m_stream.avail_in = static_cast<uInt>(piece);
        m_offered += piece;
    }

    void offerRoom(std::span<std::uint8_t> target) {
        m_stream.next_out = target.data();
        m_stream.avail_out = static_cast<uInt>(std::min(largestPiece, target.size()));
    }

    void handle(int status) {
        const bool inputUsedUp = m_stream.avail_in == 0 && m_offered == m_content.size();
        if (status == Z_STREAM_END) {
            m_atEnd = inputUsedUp;
            if (!m_atEnd && inflateReset(&m_stream) != Z_OK)
                throw std::bad_alloc();
        } else if (status == Z_MEM_ERROR) {
            throw std::bad_alloc();
        } else if (status == Z_BUF_ERROR
            || (status == Z_OK && inputUsedUp && m_stream.avail_out > 0)) {
            throw FileError(phrase("%1 is truncated: its gzip data is incomplete", {m_name}));
        } else if (status != Z_OK) {
            throw FileError(phrase("%1 is damaged: its gzip data cannot be unpacked", {m_name}));
        }
    }

    z_stream m_stream{};
    std::span<const std::uint8_t> m_content;
    const std::string& m_name;
    std::size_t m_offered = 0;
    bool m_atEnd = false;
};

/// Refuses oversized content without keeping it in memory. Returns the size if it had to count.
std::size_t checkInflatedSize(
    std::span<const std::uint8_t> content, const std::string& name, std::size_t limit) {
    constexpr std::size_t maxRatio = 1032; // of deflate, see zlib.net/zlib_tech.html
    if (content.size() < 4 || content.size() * maxRatio <= limit || limit < (256 << 20))
        return 0;
    std::size_t stated = 0; // RFC 1952: the last member's size, modulo 2^32
    for (std::size_t i = 1; i <= 4; ++i)
        stated = stated << 8 | content[content.size() - i];
    Inflater inflater(content, name);
    std::vector<std::uint8_t> buffer(1 << 20);
    std::size_t size = 0;
    while (const std::size_t count = inflater.read(buffer))
        if ((size += count)
            > (stated > limit ? limit / 8 : limit)) // a truncated file has no valid size
            throw FileError(phrase("%1 unpacks to more than %2 bytes", {name, limit})
                + cliOnly(size > limit ? "" : " according to its gzip trailer"));
    return size;
}

} // namespace

bool isGzip(std::span<const std::uint8_t> content) {
    return content.size() >= 2 && content[0] == 0x1f && content[1] == 0x8b;
}

std::vector<std::uint8_t> inflateGzip(
    std::span<const std::uint8_t> content, const std::string& name, std::size_t limit) {
    Inflater inflater(content, name);
    std::vector<std::uint8_t> result;
    // Room for one byte more than allowed tells "just fits" from "too much". Growing by doubling
    // keeps the memory in proportion to what was really there.
    const std::size_t firstRoom = checkInflatedSize(content, name, limit) + (64 << 10);
    std::size_t size = 0;
    do {
        result.resize(std::min(limit + 1, std::max(firstRoom, 2 * result.size())));
        size += inflater.read(std::span(result).subspan(size));
        if (size > limit)
            throw FileError(phrase("%1 unpacks to more than %2 bytes", {name, limit}));
    } while (size == result.size());
    result.resize(size);
    return result;
}

std::vector<std::uint8_t> inflateStart(
    std::span<const std::uint8_t> content, const std::string& name, std::size_t count) {
    std::vector<std::uint8_t> result(count);
    result.resize(Inflater(content, name).read(result));
    return result;
}

} // namespace ringside
