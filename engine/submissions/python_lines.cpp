// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/submissions/python_lines.h"

#include "engine/submissions/names.h"

#include <algorithm>
#include <span>

namespace ringside::submissions {

namespace {

bool isNameCharacter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_'
        || (c & 0x80) != 0;
}

/// A string that is not closed ends with its line or, with triple quotes, with the text.
std::size_t stringLength(std::string_view text) {
    const std::string_view quote
        = text.substr(0, text.starts_with(std::string(3, text[0])) ? 3 : 1);
    for (std::size_t i = quote.size(); i < text.size(); ++i) {
        if (text[i] == '\\')
            ++i;
        else if (text.substr(i).starts_with(quote))
            return i + quote.size();
        else if (text[i] == '\n' && quote.size() == 1)
            return i;
    }
    return text.size();
}

std::size_t tokenLength(std::string_view text) {
    if (text[0] == '"' || text[0] == '\'')
        return stringLength(text);
    if (isNameCharacter(text[0]))
        return std::ranges::find_if_not(text, isNameCharacter) - text.begin();
    const bool isOperator = std::string_view("=!<>+-*/%&|^@:").find(text[0]) != text.npos;
    return isOperator && text.substr(1).starts_with('=') ? 2 : 1;
}

/// Up to the line break that is not escaped.
std::size_t magicLength(std::string_view text) {
    std::size_t end = text.find('\n');
    while (end != text.npos && text[end - 1] == '\\')
        end = text.find('\n', end + 1);
    return std::min(end, text.size());
}

bool isHelpRequest(std::span<const std::string_view> tokens) {
    return tokens.back() == "?" && std::ranges::all_of(tokens, [](std::string_view token) {
        return token == "?" || token == "." || isIdentifier(token);
    });
}

/// The logical line at the start of `text`. It has no tokens if it is blank.
LogicalLine firstLogicalLine(std::string_view text) {
    LogicalLine line;
    line.indent = std::min(text.find_first_not_of(" \t"), text.size());
    std::size_t position = line.indent;
    for (int depth = 0; position < text.size() && (text[position] != '\n' || depth > 0);) {
        const std::string_view rest = text.substr(position);
        const char c = rest[0];
        if (c == '#') {
            position += std::min(rest.find('\n'), rest.size());
        } else if (rest.starts_with("\\\n")) {
            position += 2;
        } else if (c == ' ' || c == '\t' || c == '\n' || c == '\f') {
            ++position;
        } else {
            line.isMagic = depth == 0 && (c == '%' || c == '!' || c == '?')
                && (line.tokens.empty() || line.tokens.back() == "=");
            line.tokens.push_back(
                rest.substr(0, line.isMagic ? magicLength(rest) : tokenLength(rest)));
            position += line.tokens.back().size();
            depth += int(c == '(' || c == '[' || c == '{') - int(c == ')' || c == ']' || c == '}');
        }
    }
    line.text = text.substr(0, position);
    line.isMagic = line.isMagic
        || (!line.tokens.empty()
            && (line.tokens[0] == "get_ipython" || isHelpRequest(line.tokens)));
    return line;
}

/// Appends the names of the list after "import", each after `prefix`.
void addImportList(std::span<const std::string_view> tokens, const std::string& prefix,
    std::vector<std::string>& modules) {
    modules.push_back(prefix);
    bool isAlias = false;
    for (const std::string_view token : tokens) {
        if (token == ";")
            break;
        if (token == ",")
            modules.push_back(prefix);
        isAlias = token == "as" || (isAlias && token != ",");
        if (!isAlias && (token == "." || isIdentifier(token)))
            modules.back() += token;
    }
}

/// The imports with the effect of %run and %pylab; empty for other magics.
std::string importsOfMagic(std::string_view magic) {
    std::vector<std::string_view> words = splitAt(magic, ' ');
    std::erase_if(words, [](std::string_view word) { return word.empty() || word[0] == '-'; });
    if (words[0] == "%pylab")
        return "import numpy, numpy as np; from numpy import *";
    const std::string module = words.size() > 1 ? stemOf(baseName(words[1])) : "";
    const bool isModule = isIdentifier(module) && std::ranges::all_of(module, isNameCharacter);
    return words[0] == "%run" && isModule ? "from " + module + " import *" : "";
}

} // namespace

bool isIdentifier(std::string_view token) {
    return !token.empty() && isNameCharacter(token[0]) && (token[0] < '0' || token[0] > '9');
}

std::vector<LogicalLine> logicalLines(std::string_view source) {
    std::vector<LogicalLine> lines;
    while (!source.empty()) {
        LogicalLine line = firstLogicalLine(source);
        source.remove_prefix(std::min(line.text.size() + 1, source.size()));
        if (!line.tokens.empty())
            lines.push_back(std::move(line));
    }
    return lines;
}

std::string withoutMagics(std::string_view source) {
    std::string result;
    const char* copied = source.data();
    bool opensBlock = false;
    for (const LogicalLine& line : logicalLines(source)) {
        if (line.isMagic) {
            result.append(copied, &line.text.front());
            if (line.indent == 0)
                result += importsOfMagic(line.tokens[0]);
            else if (opensBlock)
                result += std::string(line.text.substr(0, line.indent)) + "pass";
            result.append(std::size_t(std::ranges::count(line.text, '\n')), '\n');
            copied = line.text.data() + line.text.size();
        }
        opensBlock = line.tokens.back() == ":";
    }
    return result.append(copied, source.data() + source.size());
}

std::vector<std::string> importedModules(std::string_view source) {
    std::vector<std::string> modules;
    for (const LogicalLine& line : logicalLines(source)) {
        std::string package;
        bool isFrom = false;
        for (std::size_t i = 0; i < line.tokens.size(); ++i) {
            const std::string_view token = line.tokens[i];
            if (token == "import") {
                if (isFrom)
                    modules.push_back(package);
                const std::string prefix = package.ends_with('.') ? package : package + '.';
                addImportList(std::span(line.tokens).subspan(i + 1), isFrom ? prefix : "", modules);
            }
            if (token == "from" || token == "import" || token == ";") {
                isFrom = token == "from";
                package.clear();
            } else if (isFrom) {
                package += token;
            }
        }
    }
    return modules;
}

} // namespace ringside::submissions
