// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/export/figure_source.h"

#include "engine/base/error.h"
#include "engine/base/export_file.h"
#include "engine/base/file_text.h"

#include <array>
#include <utility>

namespace ringside {

namespace {

constexpr std::size_t longest = 64 << 20; ///< bytes of a figure with the table of 100,000 runs

/// The words between two marks; empty where they are not there.
std::string_view between(std::string_view text, std::string_view begin, std::string_view end) {
    const std::size_t first = text.find(begin);
    const std::size_t last = first == text.npos ? text.npos : text.find(end, first);
    return last == text.npos ? std::string_view()
                             : text.substr(first + begin.size(), last - first - begin.size());
}

std::string unescaped(std::string_view xml) {
    constexpr std::array<std::pair<std::string_view, char>, 4> entities{
        {{"&lt;", '<'}, {"&gt;", '>'}, {"&quot;", '"'}, {"&amp;", '&'}}};
    std::string text;
    text.reserve(xml.size());
    while (!xml.empty()) {
        std::size_t used = 1;
        char letter = xml.front();
        for (const auto& [entity, meaning] : entities)
            if (letter == '&' && xml.starts_with(entity)) {
                used = entity.size();
                letter = meaning;
                break;
            }
        text += letter;
        xml.remove_prefix(used);
    }
    return text;
}

} // namespace

bool isFigureName(std::string_view path) {
    return path.ends_with(".pdf") || path.ends_with(".svg");
}

std::string figureSource(const std::string& path) {
    const std::string file = fileText(path, longest);
    std::string_view found = between(file, "<pdf:Keywords>", "</pdf:Keywords>");
    if (found.empty())
        found = between(file, "<metadata>", "</metadata>");
    if (!found.starts_with("{"))
        throw FileError(phrase("%1 has no Ringside metadata: it was not exported by Ringside, or "
                               "another program has rewritten it.",
            {path}));
    return unescaped(found);
}

} // namespace ringside
