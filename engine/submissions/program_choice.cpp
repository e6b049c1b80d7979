// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/submissions/program_choice.h"

#include "engine/base/error.h"
#include "engine/base/text_encoding.h"
#include "engine/submissions/notebook.h"
#include "engine/submissions/program_files.h"

#include <algorithm>
#include <cstdint>
#include <tuple>
#include <utility>
#include <vector>

namespace ringside::submissions {

namespace {

/// How likely a file is the answer, best first.
enum class Match : std::uint8_t {
    ExactName,
    SimilarName, ///< and defines the function
    Function,
    Unreadable,
    TestWithFunction,
    Starter,
    AnyCode,
    None,
};

struct Candidate {
    const SubmittedFile* file = nullptr;
    std::string name; ///< within the submission
    std::string source;
    std::string error; ///< a whole message
    bool isWritten = false; ///< by a %%writefile cell of `file`
    Match match = Match::None;

    std::string description() const {
        return isWritten ? std::string(baseName(name)) + " from " + file->name : name;
    }
};

Match matchOf(const Candidate& candidate, const ExpectedFile& expected) {
    const std::string name = foldedText(baseName(candidate.name));
    const bool isExact = name == foldedText(expected.name);
    if (!candidate.error.empty())
        return isExact ? Match::ExactName : Match::Unreadable;
    if (isStarter(candidate.source, expected))
        return Match::Starter;
    if (isExact)
        return Match::ExactName;
    if (!definesFunction(candidate.source, expected.function))
        return Match::AnyCode;
    if (withoutCopyNumber(stemOf(name)) == stemOf(foldedText(expected.name)))
        return Match::SimilarName;
    return name.starts_with("test") ? Match::TestWithFunction : Match::Function;
}

void addCandidates(const SubmittedFile& file, std::vector<Candidate>& candidates) {
    if (!file.text) {
        if (!file.error.empty() && file.kind != FileKind::Other)
            candidates.push_back({&file, file.name, {}, file.errorMessage()});
        return;
    }
    try {
        const std::string directory(directoryOf(file.name));
        bool isWritten = false;
        for (PythonCode& code : pythonFilesIn(std::string(baseName(file.name)), *file.text))
            candidates.push_back({&file, directory + code.fileName, std::move(code.source), {},
                std::exchange(isWritten, true)});
    } catch (const FileError& error) {
        candidates.push_back(
            {&file, file.name, {}, file.name + " cannot be read: " + error.what()});
    }
}

std::vector<Candidate> rankedCandidates(
    const Submission& submission, const ExpectedFile& expected) {
    std::vector<Candidate> candidates;
    for (const SubmittedFile& file : submission.files)
        if (file.kind != FileKind::Metadata)
            addCandidates(file, candidates);
    for (Candidate& candidate : candidates)
        candidate.match = matchOf(candidate, expected);
    std::ranges::stable_sort(candidates, {}, [](const Candidate& candidate) {
        return std::tuple(candidate.match, std::ranges::count(candidate.name, '/'),
            candidate.file->kind == FileKind::Notebook);
    });
    return candidates;
}

/// Looks beside the main file and then in the folders above it, from which it may have been run.
std::optional<std::string> findModule(
    const std::vector<Candidate>& candidates, const Candidate& main, const std::string& module) {
    for (std::string directory(directoryOf(main.name));;) {
        const Candidate* found = nullptr;
        for (const Candidate& candidate : candidates)
            if (kindOfName(candidate.name) == FileKind::Python
                && stemOf(candidate.name) + ".py" == directory + module
                && (!found || candidate.file == main.file))
                found = &candidate;
        if (found && !found->error.empty())
            throw FileError(found->error);
        if (found)
            return found->source;
        if (directory.empty())
            return std::nullopt;
        directory = std::string(directoryOf(directory.substr(0, directory.size() - 1)));
    }
}

PossibleAnswer answerOf(const std::vector<Candidate>& candidates, const Candidate& main) {
    const bool hasNamesake = std::ranges::any_of(candidates, [&](const Candidate& other) {
        return other.name == main.name && other.file != main.file && !other.isWritten;
    });
    PossibleAnswer answer{std::nullopt, main.file->path,
        hasNamesake && !main.isWritten ? std::string(baseName(main.file->path))
                                       : main.description(),
        main.error};
    try {
        if (main.error.empty())
            answer.program = withImportedModules({std::string(baseName(main.name)), main.source},
                [&](const std::string& module) { return findModule(candidates, main, module); });
    } catch (const FileError& error) {
        answer.error = error.what();
    }
    return answer;
}

} // namespace

bool isStarter(const std::string& text, const ExpectedFile& expected) {
    const auto compact = [](std::string source) {
        std::erase_if(
            source, [](char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; });
        return source;
    };
    return !expected.starter.empty() && compact(text) == compact(expected.starter);
}

ProgramChoice choosePrograms(const Submission& submission, const ExpectedFile& expected) {
    const std::vector<Candidate> candidates = rankedCandidates(submission, expected);
    if (candidates.empty()) {
        std::vector<std::string> names;
        names.reserve(submission.files.size());
        for (const SubmittedFile& file : submission.files)
            names.push_back(file.name);
        return {{{std::nullopt, submission.path, {},
                    "no Python file or notebook was found"
                        + (names.empty() ? "" : ", only " + shortList(names))}},
            {}};
    }
    ProgramChoice choice;
    std::vector<std::string> unchecked, errors;
    const Match weakest
        = candidates.front().match < Match::Starter ? Match::TestWithFunction : Match::AnyCode;
    for (const Candidate& candidate : candidates) {
        if (candidate.match > weakest)
            break;
        if (candidate.match == Match::Unreadable && !choice.answers.empty())
            errors.push_back(candidate.error);
        else if (choice.answers.size() == maxCheckedFiles)
            unchecked.push_back(candidate.description());
        else if (PossibleAnswer answer = answerOf(candidates, candidate); !answer.program
                 || std::ranges::count(choice.answers, answer.program, &PossibleAnswer::program)
                     == 0)
            choice.answers.push_back(std::move(answer));
    }
    if (!unchecked.empty())
        choice.remark = "Only " + std::to_string(maxCheckedFiles) + " files are checked, and not "
            + shortList(unchecked) + '.';
    if (!errors.empty())
        choice.remark += (choice.remark.empty() ? "" : " ") + shortList(errors, 1) + '.';
    return choice;
}

} // namespace ringside::submissions
