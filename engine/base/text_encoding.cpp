// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/text_encoding.h"

#include "engine/base/error.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <cstdlib>
#include <iconv.h>
#include <memory>
#include <uchardet.h>
#include <utf8proc.h>

namespace ringside {

namespace {

constexpr std::string_view replacementCharacter = "\xEF\xBF\xBD", utf8Bom = "\xEF\xBB\xBF";

bool isAsciiText(std::string_view text) {
    unsigned char bits = 0;
    for (const char byte : text)
        bits |= static_cast<unsigned char>(byte);
    return bits < 0x80;
}

/// The offset of the first byte that is not valid UTF-8, or npos.
std::size_t findInvalidUtf8(std::string_view text) {
    if (isAsciiText(text))
        return text.npos;
    const auto* bytes = reinterpret_cast<const utf8proc_uint8_t*>(text.data());
    utf8proc_int32_t point = 0;
    for (std::ptrdiff_t at = 0, length = 0; at < std::ssize(text); at += length)
        if (length = utf8proc_iterate(bytes + at, std::ssize(text) - at, &point); length < 0)
            return std::size_t(at);
    return text.npos;
}

/// A table has too few words for uchardet to tell the code pages of one script apart: it takes
/// "Länge" for Mac Central European, and Russian capitals for KOI8-R. Only the script is used.
bool isLatinScript(std::string_view bytes) {
    constexpr std::string_view latin[]{"WINDOWS-1250", "WINDOWS-1252", "WINDOWS-1257",
        "WINDOWS-1258", "ISO-8859-1", "ISO-8859-2", "ISO-8859-3", "ISO-8859-4", "ISO-8859-9",
        "ISO-8859-10", "ISO-8859-13", "ISO-8859-15", "ISO-8859-16", "MAC-CENTRALEUROPE", "IBM852",
        "IBM865", "VISCII"};
    const auto release = [](uchardet_t handle) { uchardet_delete(handle); };
    const std::unique_ptr<uchardet, decltype(release)> detector(uchardet_new());
    uchardet_handle_data(detector.get(), bytes.data(), bytes.size());
    uchardet_data_end(detector.get());
    return std::ranges::count(latin, std::string_view(uchardet_get_charset(detector.get()))) > 0;
}

DecodedText convertToUtf8(std::string_view bytes, const std::string& encoding) {
    iconv_t opened = iconv_open("UTF-8", encoding.c_str());
    if (reinterpret_cast<std::intptr_t>(opened) == -1)
        throw FileError(phrase(
            "the text encoding \"%1\" is not known; `iconv -l` lists the names", {encoding}));
    const auto closeConverter = [](iconv_t converter) { iconv_close(converter); };
    const std::unique_ptr<void, decltype(closeConverter)> converter(opened);
    const std::size_t unit = encoding.starts_with("UTF-32") ? 4
        : encoding.starts_with("UTF-16")                    ? 2
                                                            : 1;
    DecodedText result{{}, encoding};
    std::string& text = result.text;
    char* input = const_cast<char*>(bytes.data()); // iconv only reads it
    std::array<char, 16384> buffer{};
    for (std::size_t left = bytes.size(); left > 0;) {
        char* output = buffer.data();
        std::size_t space = buffer.size();
        const bool invalid
            = iconv(converter.get(), &input, &left, &output, &space) == std::size_t(-1)
            && errno != E2BIG;
        text.append(buffer.data(), output);
        if (invalid) {
            if (result.invalidLine == 0)
                result.invalidLine = std::ranges::count(text, '\n') + 1;
            text += replacementCharacter;
            input += std::min(unit, left);
            left -= std::min(unit, left);
        }
    }
    return result;
}

/// uchardet takes a few Japanese words for Latin script. In Windows-1252, the first byte of their
/// characters is mostly punctuation, which seldom precedes another non-ASCII character.
bool isShiftJis(std::string_view bytes) {
    const auto isPair = [](unsigned char lead, unsigned char trail) {
        return lead > 0x80 && lead < 0xA0 && trail >= 0x80;
    };
    return std::ranges::adjacent_find(bytes, isPair) != bytes.end()
        && convertToUtf8(bytes, "CP932").invalidLine == 0;
}

std::string detectEncoding(std::string_view bytes) {
    using namespace std::string_view_literals;
    constexpr std::pair<std::string_view, const char*> marks[]{{"\xFF\xFE\0\0"sv, "UTF-32LE"},
        {"\0\0\xFE\xFF"sv, "UTF-32BE"}, {"\xFF\xFE"sv, "UTF-16LE"}, {"\xFE\xFF"sv, "UTF-16BE"},
        {utf8Bom, "UTF-8"}};
    for (const auto& [mark, name] : marks)
        if (bytes.starts_with(mark))
            return name;
    constexpr std::size_t contextBytes = 1 << 10, sampleBytes = 1 << 18;
    const std::size_t invalid = findInvalidUtf8(bytes);
    return invalid != bytes.npos
            && isLatinScript(bytes.substr(invalid - std::min(invalid, contextBytes), sampleBytes))
            && !isShiftJis(bytes)
        ? "Windows-1252"
        : "UTF-8";
}

std::string mapUnicode(std::string_view text, int options) {
    constexpr std::size_t maxBytes = 4096; // reordering combining marks takes quadratic time
    if (text.size() > maxBytes)
        return std::string(text);
    utf8proc_uint8_t* mapped = nullptr;
    const auto length = utf8proc_map(reinterpret_cast<const utf8proc_uint8_t*>(text.data()),
        std::ssize(text), &mapped,
        utf8proc_option_t(
            options | UTF8PROC_STABLE | UTF8PROC_COMPOSE | UTF8PROC_COMPAT | UTF8PROC_IGNORE));
    const auto release = [](void* memory) { std::free(memory); };
    const std::unique_ptr<void, decltype(release)> owner(mapped);
    return length < 0 ? std::string(text) : std::string(mapped, mapped + length);
}

} // namespace

DecodedText decodeText(std::string bytes, std::string encoding) {
    if (encoding.empty())
        encoding = detectEncoding(bytes);
    else if (foldedText(encoding) == "latin-1")
        encoding = "Latin1"; // Python's spelling
    DecodedText result = encoding == "UTF-8" && findInvalidUtf8(bytes) == bytes.npos
        ? DecodedText{std::move(bytes), encoding}
        : convertToUtf8(bytes, encoding);
    if (result.text.starts_with(utf8Bom))
        result.text.erase(0, utf8Bom.size());
    return result;
}

std::string normalizedText(std::string_view text) {
    return isAsciiText(text) ? std::string(text) : mapUnicode(text, 0);
}

std::string foldedText(std::string_view text) {
    if (!isAsciiText(text))
        return mapUnicode(text, UTF8PROC_CASEFOLD);
    std::string lower(text);
    for (char& letter : lower)
        if (letter >= 'A' && letter <= 'Z')
            letter += 'a' - 'A';
    return lower;
}

} // namespace ringside
