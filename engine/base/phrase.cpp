// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/base/phrase.h"

#include <utility>

namespace ringside {

Phrase::Phrase(std::string text, Kind kind)
    : m_english(std::move(text))
    , m_kind(kind) { }

Phrase::Phrase(std::string_view text)
    : m_english(text) { }

Phrase::Phrase(const char* text)
    : m_english(text) { }

Phrase::Phrase(char character)
    : m_english(1, character) { }

Phrase Phrase::inGui(const Phrase& text) const {
    Phrase result(m_english, Kind::Composite);
    result.m_arguments.push_back(text);
    return result;
}

Phrase& Phrase::operator+=(const Phrase& more) {
    if (m_kind != Kind::Composite || !m_pattern.empty())
        *this = inGui(*this);
    m_english += more.m_english;
    m_arguments.push_back(more);
    return *this;
}

Phrase Phrase::composite(std::string pattern, std::vector<Phrase> arguments) {
    Phrase result(filledPattern(pattern, {arguments.begin(), arguments.end()}), Kind::Composite);
    result.m_pattern = std::move(pattern);
    result.m_arguments = std::move(arguments);
    return result;
}

Phrase phrase(const char* pattern, std::initializer_list<Phrase> arguments) {
    return Phrase::composite(pattern, arguments);
}

Phrase identifier(std::string_view id) {
    return {std::string(id), Phrase::Kind::Identifier};
}

Phrase cliOnly(const Phrase& text) {
    return text.inGui({});
}

std::string filledPattern(std::string_view pattern, const std::vector<std::string>& values) {
    std::string text;
    for (; !pattern.empty(); pattern.remove_prefix(1))
        if (pattern.size() > 1 && pattern[0] == '%'
            && std::size_t(pattern[1] - '1') < values.size()) {
            pattern.remove_prefix(1);
            text += values[std::size_t(pattern[0] - '1')];
        } else {
            text += pattern[0];
        }
    return text;
}

} // namespace ringside
