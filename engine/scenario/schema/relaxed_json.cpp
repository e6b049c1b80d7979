// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/schema/relaxed_json.h"

#include "engine/scenario/schema/json_text.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <span>

namespace ringside {

namespace {

constexpr std::string_view doubleQuotes[]{"\"", "\u201C", "\u201D", "\u201E"};
constexpr std::string_view singleQuotes[]{"'", "\u2018", "\u2019"};
constexpr std::string_view unusualSpaces[]{
    "\u00A0", "\u202F", "\u3000", "\u200B", "\uFEFF", "\x1A"};
constexpr std::string_view commentStarts[]{"//", "/*", "#", "```"}; // also Markdown fences

class JsonRewriter {
public:
    explicit JsonRewriter(std::string_view text)
        : m_rest(text) { }

    std::string rewrite() {
        while (!m_rest.empty()) {
            if (atOneOf(" \t\r\n"))
                m_out += take(1);
            else if (skip(unusualSpaces))
                m_out += ' ';
            else if (match(commentStarts) > 0)
                skipComment();
            else if (atOneOf(punctuation))
                copyPunctuation();
            else
                copyScalar();
        }
        return std::move(m_out);
    }

private:
    using Tokens = std::span<const std::string_view>;
    static constexpr std::string_view punctuation = "{}[](),:";

    bool atOneOf(std::string_view characters) const {
        return characters.find(m_rest.front()) != characters.npos;
    }
    std::size_t match(Tokens tokens) const {
        for (const std::string_view token : tokens)
            if (m_rest.starts_with(token))
                return token.size();
        return 0;
    }
    bool skip(Tokens tokens) { return !take(match(tokens)).empty(); }
    std::string_view take(std::size_t length) {
        const std::string_view taken = m_rest.substr(0, length);
        m_rest.remove_prefix(taken.size());
        return taken;
    }

    void skipComment() {
        const bool block = m_rest.starts_with("/*");
        const std::size_t end = block ? m_rest.find("*/", 2) : m_rest.find_first_of("\r\n");
        if (block && end == m_rest.npos)
            m_out += take(end);
        else
            for (const char c : take(block ? end + 2 : end))
                m_out += c == '\n' ? c : ' ';
    }

    void copyPunctuation() {
        const bool closes = atOneOf("}])");
        const char c = take(1).front();
        if (closes && m_openComma != std::string::npos)
            m_out[m_openComma] = ' ';
        m_openComma = c == ',' && m_afterValue ? m_out.size() : std::string::npos;
        m_afterValue = closes;
        m_started = true;
        m_out += c == '(' ? '[' : c == ')' ? ']' : c;
    }

    void copyScalar() {
        const Tokens straight = Tokens(doubleQuotes).first(1),
                     apostrophe = Tokens(singleQuotes).first(1);
        m_openComma = std::string::npos;
        m_afterValue = true;
        for (const Tokens quotes :
            {straight, apostrophe, Tokens(doubleQuotes), Tokens(singleQuotes)})
            if (skip(quotes))
                return copyString(quotes);
        if (m_started)
            copyUnquoted();
        else
            m_out += take(m_rest.size());
    }

    void copyString(Tokens closing) {
        m_out += '"';
        while (!m_rest.empty()) {
            if (skip(closing)) {
                m_out += '"';
                return;
            }
            if (m_rest.starts_with("\\'"))
                take(1);
            if (m_rest.front() == '"')
                m_out += '\\';
            m_out += take(m_rest.front() == '\\' ? 2 : 1);
        }
    }

    void copyUnquoted() {
        std::string word(take(1));
        while (!m_rest.empty() && !atOneOf(punctuation) && !atOneOf("\"\r\n")
            && match(commentStarts) == 0)
            word += skip(unusualSpaces) ? " " : take(1);
        const std::size_t length = word.size();
        word.erase(word.find_last_not_of(" \t") + 1);
        // "000" is the rest of a number with a comma, which must stay an error.
        const bool leadingZero
            = word.size() > 1 && word[0] == '0' && word[1] >= '0' && word[1] <= '9';
        if (word == "True" || word == "False" || word == "None")
            m_out += word == "True" ? "true" : word == "False" ? "false" : "null";
        else if (leadingZero || nlohmann::json::accept(word))
            m_out += word;
        else
            m_out += jsonText(nlohmann::json(word));
        m_out.append(length - word.size(), ' ');
    }

    std::string_view m_rest;
    std::string m_out;
    std::size_t m_openComma = std::string::npos; ///< in m_out, if no value has followed it yet
    bool m_afterValue = false;
    bool m_started = false; ///< text that starts with an unquoted word is not JSON
};

} // namespace

std::string toStandardJson(std::string_view text) {
    if (text.size() > largestScenarioText || nlohmann::json::accept(text))
        return std::string(text);
    return JsonRewriter(text).rewrite();
}

} // namespace ringside
