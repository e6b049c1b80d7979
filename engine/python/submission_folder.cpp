// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/submission_folder.h"

#include "engine/base/error.h"

#include <algorithm>

namespace ringside::python {

namespace {

std::vector<std::filesystem::path> visibleEntries(const std::filesystem::path& folder) {
    std::vector<std::filesystem::path> entries;
    std::error_code error;
    for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
         entry.increment(error)) {
        const std::string name = entry->path().filename();
        if (!name.starts_with('.') && !name.starts_with("__") && name != "venv")
            entries.push_back(entry->path());
    }
    if (error)
        throw FileError(folder.string() + " cannot be read: " + error.message() + '.');
    std::ranges::sort(entries);
    return entries;
}

std::vector<Submission> submissionsOfSubfolder(
    const std::filesystem::path& folder, const std::string& expectedName) {
    const std::string name = folder.filename();
    std::error_code error;
    if (std::filesystem::exists(folder / expectedName, error))
        return {{name, folder / expectedName, true}};
    std::vector<Submission> found;
    if (!std::filesystem::is_symlink(folder, error)) // it could form a cycle
        found = findSubmissions(folder, expectedName);
    if (found.empty())
        return {{name, folder, false}};
    for (Submission& submission : found)
        submission.student = found.size() == 1 ? name : name + '/' + submission.student;
    return found;
}

} // namespace

std::vector<Submission> findSubmissions(
    const std::filesystem::path& folder, const std::string& expectedName) {
    std::vector<Submission> found;
    for (const std::filesystem::path& entry : visibleEntries(folder)) {
        const std::string extension = entry.extension();
        const bool isPython = extension == ".py" || extension == ".PY";
        if (std::error_code error; std::filesystem::is_directory(entry, error))
            std::ranges::move(
                submissionsOfSubfolder(entry, expectedName), std::back_inserter(found));
        else if (isPython || extension == ".zip" || extension == ".ipynb")
            found.push_back({entry.stem(), entry, isPython});
    }
    return found;
}

} // namespace ringside::python
