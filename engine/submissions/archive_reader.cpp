// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/submissions/archive_reader.h"

#include "engine/base/error.h"
#include "engine/base/text_encoding.h"

#include <archive.h>
#include <archive_entry.h>

#include <algorithm>
#include <array>
#include <clocale>
#include <new>

namespace ringside::submissions {

namespace {

/// libarchive converts names to the thread's character set, and drops those that do not fit it.
class Utf8Locale {
public:
    Utf8Locale() {
        static const auto utf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
        m_previous = uselocale(utf8);
    }
    ~Utf8Locale() { uselocale(m_previous); }
    Utf8Locale(const Utf8Locale&) = delete;
    Utf8Locale& operator=(const Utf8Locale&) = delete;

private:
    locale_t m_previous;
};

std::string memberPath(archive_entry* entry) {
    const char* const raw = archive_entry_pathname(entry);
    DecodedText name = decodeText(raw ? raw : "", "UTF-8");
    // Not libarchive's hdrcharset, which would also convert the unmarked UTF-8 that macOS writes.
    if (raw && name.invalidLine > 0)
        name = decodeText(raw, "CP850"); // as Windows writes zip files in Western Europe
    std::ranges::replace(name.text, '\\', '/');
    return name.text;
}

} // namespace

std::string sizeLimitText(std::uint64_t maxBytes) {
    return "it is larger than " + std::to_string(maxBytes >> 20) + " MiB";
}

void ArchiveReader::Release::operator()(archive* handle) const {
    archive_read_free(handle);
}

ArchiveReader::ArchiveReader(std::string source, bool isPath)
    : m_source(std::move(source))
    , m_isPath(isPath) {
    if (m_source.empty())
        throw FileError("it is empty");
    open();
}

void ArchiveReader::open() {
    const Utf8Locale locale;
    m_archive.reset(archive_read_new());
    archive* const handle = m_archive.get();
    if (!handle)
        throw std::bad_alloc();
    // Not the "all" functions, which accept some text files and can start external programs.
    for (const auto enable : {archive_read_support_format_zip, archive_read_support_format_tar,
             archive_read_support_format_7zip, archive_read_support_format_rar,
             archive_read_support_format_rar5, archive_read_support_filter_gzip,
             archive_read_support_filter_bzip2, archive_read_support_filter_xz,
             archive_read_support_filter_zstd})
        enable(handle);
    constexpr std::size_t blockBytes = 1 << 14;
    const int status = m_isPath
        ? archive_read_open_filename(handle, m_source.c_str(), blockBytes)
        : archive_read_open_memory(handle, m_source.data(), m_source.size());
    if (status < ARCHIVE_WARN)
        throw FileError("it is not a zip, tar, 7z or rar archive, or it is damaged");
}

void ArchiveReader::fail() const {
    const char* const reason = archive_error_string(m_archive.get());
    std::string text = reason ? reason : "";
    text.erase(text.find_last_not_of(" .\n") + 1);
    if (text.starts_with("Unsupported ZIP compression"))
        throw FileError("the archive uses a compression method that Ringside cannot read, such as "
                        "Deflate64; unpack it first");
    throw FileError(
        "the archive is damaged or incomplete" + (text.empty() ? "" : " (" + text + ')'));
}

std::optional<ArchiveMember> ArchiveReader::readHeader() {
    const Utf8Locale locale;
    archive_entry* entry = nullptr;
    const int status = archive_read_next_header(m_archive.get(), &entry);
    if (status == ARCHIVE_EOF)
        return std::nullopt;
    if (status != ARCHIVE_OK && status != ARCHIVE_WARN)
        fail();
    const auto type = archive_entry_filetype(entry);
    return ArchiveMember{memberPath(entry),
        std::uint64_t(std::max<la_int64_t>(archive_entry_size(entry), 0)), type == AE_IFDIR,
        archive_entry_hardlink(entry) != nullptr || (type != AE_IFDIR && type != AE_IFREG),
        archive_entry_is_encrypted(entry) != 0};
}

std::optional<ArchiveMember> ArchiveReader::next() {
    if (std::exchange(m_needsReopening, false)) {
        open();
        for (std::size_t i = 0; i < m_membersRead; ++i)
            readHeader();
    }
    std::optional<ArchiveMember> member = readHeader();
    m_member = member.value_or(ArchiveMember());
    ++m_membersRead;
    return member;
}

std::string ArchiveReader::read(std::size_t maxBytes) {
    if (m_member.isEncrypted)
        throw FileError("it is password-protected");
    if (m_member.size > maxBytes)
        throw FileError(sizeLimitText(maxBytes));
    std::string bytes;
    bytes.reserve(m_member.size);
    std::array<char, 1 << 16> block;
    m_needsReopening = true; // libarchive cannot continue after most errors
    while (
        const la_ssize_t count = archive_read_data(m_archive.get(), block.data(), block.size())) {
        if (count < 0)
            fail();
        if (bytes.size() + std::size_t(count) > maxBytes)
            throw FileError(sizeLimitText(maxBytes));
        bytes.append(block.data(), std::size_t(count));
    }
    m_needsReopening = false;
    return bytes;
}

} // namespace ringside::submissions
