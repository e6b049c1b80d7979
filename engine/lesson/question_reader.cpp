// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/lesson/question_reader.h"
#include "engine/scenario/schema/quantity_parser.h"

#include <algorithm>
#include <cctype>

namespace ringside {

namespace {

/// "{{ring.epoch_s}}" or a number.
Formula valueOf(std::string_view text) {
    text = trimmed(text);
    const bool marked = text.starts_with("{{") && text.ends_with("}}");
    return Formula(marked ? text.substr(2, text.size() - 4) : text);
}

/// "3 %" or "5".
Tolerance toleranceOf(std::string_view text) {
    text = trimmed(text);
    const bool isShare = text.ends_with('%');
    text.remove_suffix(isShare ? 1 : 0);
    const auto plain = parseQuantity(text, {}).value;
    const double value = plain
        ? *plain
        : Formula(text)
              .value([](const std::string& name) -> Quantity {
                  throw Error(
                      phrase("A tolerance must be a number, but \"%1\" is not one.", {name}));
              })
              .value;
    if (!(value > 0))
        throw Error(phrase("A tolerance must be greater than 0."));
    return {isShare ? value / 100 : value, isShare};
}

/// The inside of [[ ]].
AskedValue askedValue(std::string_view inner, int line) {
    const std::string text = withPlainSymbols(inner);
    for (const std::string_view sign : {"+-", "\u00B1", "+/-", "+ / -", "+ -", "\\pm"})
        if (const std::size_t at = text.find(sign); at != text.npos)
            return {
                line, {}, valueOf(text.substr(0, at)), toleranceOf(text.substr(at + sign.size()))};
    throw Error(phrase("The tolerance is missing. Example: [[ 7 +- 5 % ]]."));
}

std::vector<std::string_view> cellsOf(std::string_view row) {
    row = trimmed(row);
    row.remove_prefix(1);
    if (row.ends_with('|'))
        row.remove_suffix(1);
    std::vector<std::string_view> cells;
    for (std::size_t end = row.find('|'); end != std::string_view::npos; end = row.find('|')) {
        cells.push_back(trimmed(row.substr(0, end)));
        row.remove_prefix(end + 1);
    }
    cells.push_back(trimmed(row));
    return cells;
}

/// "linear: Twice the workers, half the time." in both its parts; false: there is no tag.
bool splitThought(std::string_view comment, std::string& tag, std::string& sentence) {
    const std::size_t colon = comment.find(": ");
    if (colon == std::string_view::npos)
        return false;
    tag = trimmed(comment.substr(0, colon));
    sentence = trimmed(comment.substr(colon + 1));
    return !tag.empty();
}

/// One answer, from "[(" on; `mark` is what stands in its brackets.
Answer answerOf(std::string_view text, int line, std::string& mark) {
    Answer answer;
    answer.line = line;
    const std::size_t end = std::min(text.find(")]"), text.size());
    mark = trimmed(text.substr(2, end - 2));
    text = text.substr(std::min(end + 2, text.size()));
    std::size_t at = 0;
    std::string_view comment;
    if (between(text, "<!--", "-->", at, comment)) {
        splitThought(comment, answer.tag, answer.thought);
        text = text.substr(0, text.find("<!--"));
    }
    answer.text = trimmed(text);
    return answer;
}

/// In an order "ring: pieces around a ring" names the run and says how it is called on screen.
void nameRun(Answer& answer) {
    const std::size_t colon = answer.text.find(": ");
    answer.run = answer.text.substr(0, colon);
    if (colon != std::string::npos)
        answer.text = trimmed(answer.text.substr(colon + 1));
}

} // namespace

void LessonFaults::add(int line, Phrase sentence) {
    m_faults.emplace_back(line, std::move(sentence));
}

void LessonFaults::raise() {
    if (m_faults.empty())
        return;
    std::ranges::stable_sort(m_faults, {}, &std::pair<int, Phrase>::first);
    std::vector<Fault> faults;
    for (const auto& [line, sentence] : m_faults)
        faults.push_back({m_file + ':' + std::to_string(line), sentence});
    throw ScenarioError(std::move(faults));
}

LessonQuestion readAnswers(const LessonBlock& block, LessonFaults& faults) {
    std::vector<std::pair<int, std::string>> texts;
    for (int line = block.line; const std::string_view text : linesOf(block.text)) {
        if (text.starts_with("[("))
            texts.emplace_back(line, text);
        else
            texts.back().second += ' ' + std::string(text);
        ++line;
    }
    LessonQuestion question{.kind = QuestionKind::Choice, .line = block.line};
    for (const auto& [line, text] : texts) {
        std::string mark;
        Answer answer = answerOf(text, line, mark);
        const bool placed = mark.size() == 1 && mark[0] >= '1' && mark[0] <= '9';
        if (placed) {
            question.kind = QuestionKind::Order;
            answer.place = mark[0] - '0';
            nameRun(answer);
        } else if (mark == "X" || mark == "x" || mark.empty()) {
            answer.place = mark.empty() ? 0 : 1;
        } else {
            faults.add(
                line, phrase("An answer must begin with [( )], [(X)] or its rank, such as [(2)]."));
        }
        question.answers.push_back(std::move(answer));
    }
    return question;
}

LessonQuestion readNumber(const LessonBlock& block, LessonFaults& faults) {
    LessonQuestion question{.kind = QuestionKind::Number, .line = block.line};
    std::size_t end = 0;
    std::string_view inner;
    if (!between(block.text, "[[", "]]", end, inner)) {
        faults.add(block.line, phrase("The closing ]] is missing. Example: [[ 7 +- 5 % ]]."));
        return question;
    }
    question.before = trimmed(block.text.substr(0, block.text.find("[[")));
    question.after = trimmed(block.text.substr(end));
    faults.guard(block.line, [&] { question.values.push_back(askedValue(inner, block.line)); });
    return question;
}

LessonQuestion readCurve(const LessonBlock& block, LessonFaults& faults) {
    LessonQuestion question{.kind = QuestionKind::Curve, .line = block.line};
    const std::vector<std::string_view> rows = linesOf(block.text);
    question.before = cellsOf(rows.front()).front();
    question.after = cellsOf(rows.front()).back();
    for (std::size_t row = 2; row < rows.size(); ++row) { // the second row is a line
        const int line = block.line + static_cast<int>(row);
        const auto cells = cellsOf(rows[row]);
        // An invalid row still counts, so that it causes only one error.
        AskedValue& point = question.values.emplace_back();
        if (cells.back().find("[[") != std::string_view::npos)
            point.tolerance.emplace();
        faults.guard(line, [&] {
            std::size_t at = 0;
            std::string_view inner;
            point = between(cells.back(), "[[", "]]", at, inner)
                ? askedValue(inner, line)
                : AskedValue{line, {}, valueOf(cells.back()), std::nullopt};
            point.x = valueOf(cells.front());
        });
    }
    return question;
}

std::optional<Thought> readThought(const LessonBlock& comment, LessonFaults& faults) {
    Thought thought{.line = comment.line};
    std::string head;
    if (!splitThought(comment.text, head, thought.sentence))
        return std::nullopt;
    const std::size_t blank = std::min(head.find(' '), head.size());
    thought.tag = head.substr(0, blank);
    std::string_view values = trimmed(std::string_view(head).substr(blank));
    const bool isTag = std::ranges::all_of(
        thought.tag, [](unsigned char c) { return std::islower(c) || c == '-'; });
    if (!isTag || (!values.empty() && !std::isdigit(values[0]) && values[0] != '{'))
        return std::nullopt; // an ordinary comment with a colon in it
    while (!values.empty()) {
        const std::size_t comma = values.find(',');
        faults.guard(
            comment.line, [&] { thought.values.push_back(valueOf(values.substr(0, comma))); });
        values = comma == std::string_view::npos ? "" : values.substr(comma + 1);
    }
    return thought;
}

} // namespace ringside
