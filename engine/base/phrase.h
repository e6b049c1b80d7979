// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <concepts>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace ringside {

/// English text that keeps its pattern and arguments, so that the GUI can translate it
/// (engine/words/error_text.h). A string or an integer converts to a phrase that is shown as it is.
class Phrase {
public:
    enum class Kind : std::uint8_t {
        Plain,
        Number, ///< the GUI localizes its decimal point
        Identifier, ///< a field path or an architecture's id; the GUI shows its label
        File, ///< a path; the GUI shows the last component
        Composite ///< the pattern filled with the arguments, or without one, their concatenation
    };

    Phrase() = default;
    Phrase(std::string text, Kind kind = Kind::Plain);
    Phrase(std::string_view text);
    Phrase(const char* text);
    Phrase(char character);
    Phrase(std::integral auto number)
        : Phrase(std::to_string(number)) { }

    static Phrase composite(std::string pattern, std::vector<Phrase> arguments);

    const std::string& english() const { return m_english; }
    operator const std::string&() const { return m_english; }
    bool empty() const { return m_english.empty(); }
    Kind kind() const { return m_kind; }
    const std::string& pattern() const { return m_pattern; }
    const std::vector<Phrase>& arguments() const { return m_arguments; }

    /// The same English text, for which the GUI shows `text`.
    Phrase inGui(const Phrase& text) const;
    Phrase& operator+=(const Phrase& more);
    friend Phrase operator+(Phrase start, const Phrase& end) { return start += end; }
    friend bool operator==(const Phrase& a, const Phrase& b) { return a.m_english == b.m_english; }

private:
    std::string m_english;
    Kind m_kind = Kind::Plain;
    std::string m_pattern;
    std::vector<Phrase> m_arguments;
};

/// lupdate extracts the pattern if it is a literal. Its placeholders are %1 to %9.
Phrase phrase(const char* pattern, std::initializer_list<Phrase> arguments = {});
/// Marks a literal for lupdate where it is not passed to phrase() directly, as in a table.
constexpr const char* translatable(const char* pattern) {
    return pattern;
}
Phrase identifier(std::string_view id);
/// Text that the GUI omits, such as advice on flags or JSON syntax.
Phrase cliOnly(const Phrase& text);

std::string filledPattern(std::string_view pattern, const std::vector<std::string>& values);

} // namespace ringside
