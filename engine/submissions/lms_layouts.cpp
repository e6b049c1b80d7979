// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/submissions/lms_layouts.h"

#include "engine/base/error.h"
#include "engine/submissions/gradescope_metadata.h"
#include "engine/submissions/lms_names.h"
#include "engine/submissions/plain_layout.h"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

namespace ringside::submissions {

namespace {

struct Upload {
    const Entry* entry;
    LmsName name;
};

template <typename Parse>
std::vector<Upload> uploadsIn(const Entry& folder, const Parse& parse, LmsLayout& layout) {
    std::vector<Upload> uploads;
    for (const Entry* child : childrenOf(folder)) {
        if (auto name = parse(child->name))
            uploads.push_back({child, std::move(*name)});
        else
            layout.unclaimed.push_back(child);
    }
    return uploads;
}

std::string displayName(const Identity& identity) {
    return !identity.name.empty() ? identity.name
        : identity.id.empty()     ? identity.email
                                  : identity.id;
}

/// One submission per student, sorted by name, with the files in the order of `uploads`.
std::vector<Submission> submissionsOf(const std::vector<Upload>& uploads, const std::string& path) {
    std::map<std::pair<std::string, std::string>, Submission> byStudent;
    for (const auto& [entry, name] : uploads) {
        const std::string entryPath = childPath(path, entry->name);
        Submission& submission = byStudent[{name.identity.name, name.identity.id}];
        if (submission.path.empty())
            submission = {displayName(name.identity), name.identity, entryPath, {}};
        collectFiles(*entry, name.fileName, entryPath, submission.files);
    }
    std::vector<Submission> submissions;
    submissions.reserve(byStudent.size());
    for (auto& [key, submission] : byStudent)
        submissions.push_back(std::move(submission));
    return submissions;
}

std::optional<LmsLayout> moodleLayout(const Entry& folder, const std::string& path) {
    LmsLayout layout{"Moodle"};
    layout.submissions = submissionsOf(uploadsIn(folder, parseMoodleName, layout), path);
    return layout.submissions.empty() ? std::nullopt : std::optional(std::move(layout));
}

/// Plain names such as ada_2024_12_ring.py fit Canvas's pattern too, but not its IDs: a user has
/// one name, and so has each of the user's files.
bool hasConsistentIds(const std::vector<Upload>& uploads) {
    std::map<std::string, std::string> nameByUser, nameByFile;
    return std::ranges::all_of(uploads, [&](const Upload& upload) {
        const auto& [identity, fileId, fileName] = upload.name;
        const auto agrees = [](auto& map, const std::string& key, const std::string& value) {
            return key.empty() || map.emplace(key, value).first->second == value;
        };
        return agrees(nameByUser, identity.id, identity.name)
            && (upload.entry->kind == FileKind::Folder
                || agrees(nameByFile, fileId.empty() ? "" : identity.id + '_' + fileId, fileName));
    });
}

std::optional<LmsLayout> canvasLayout(
    const Entry& folder, const std::string& path, const ExpectedFile& expected) {
    LmsLayout layout{"Canvas"};
    std::vector<Upload> uploads = uploadsIn(folder, parseCanvasName, layout);
    const auto plainCount = std::ranges::count_if(
        layout.unclaimed, [&](const Entry* entry) { return canBeSubmission(*entry, expected); });
    if (std::ssize(uploads) <= plainCount || !hasConsistentIds(uploads))
        return std::nullopt;
    std::ranges::stable_sort(uploads, std::greater(), [](const Upload& upload) {
        return std::pair(upload.name.fileId.size(), upload.name.fileId);
    });
    for (Upload& upload : uploads) { // Canvas renames a second helpers.py to helpers-1.py
        std::string& name = upload.name.fileName;
        if (const std::string stem = stemOf(name); kindOfName(name) == FileKind::Python)
            name.replace(0, stem.size(), withoutCopyNumber(stem));
    }
    layout.submissions = submissionsOf(uploads, path);
    return layout;
}

std::optional<LmsLayout> gradescopeLayout(const Entry& folder, const std::string& path) {
    const auto metadata = folder.children.find("submission_metadata.yml");
    if (metadata == folder.children.end())
        return std::nullopt;
    if (!metadata->second->text)
        throw FileError("submission_metadata.yml cannot be read: " + metadata->second->error + '.');
    const auto submitters = readGradescopeMetadata(*metadata->second->text);
    LmsLayout layout{"Gradescope"};
    for (const auto& [name, identities] : submitters) {
        Submission submission{{}, {}, childPath(path, name), {}};
        if (const auto entry = folder.children.find(name); entry != folder.children.end())
            collectFiles(*entry->second, {}, submission.path, submission.files);
        for (const Identity& identity : identities) {
            submission.identity = identity;
            submission.student = displayName(identity).empty() ? name : displayName(identity);
            layout.submissions.push_back(submission);
        }
    }
    std::ranges::stable_sort(layout.submissions, {}, &Submission::student);
    for (const auto& [name, child] : folder.children)
        if (!submitters.contains(name) && child->kind != FileKind::Metadata)
            layout.unclaimed.push_back(child.get());
    return layout;
}

/// "gh classroom clone student-repos" writes SLUG-submissions/SLUG-LOGIN.
std::optional<LmsLayout> githubLayout(const Entry& folder, const std::string& path) {
    constexpr std::string_view suffix = "submissions";
    const std::string name = folder.kind == FileKind::Archive ? stemOf(folder.name) : folder.name;
    if (!name.ends_with("-" + std::string(suffix)))
        return std::nullopt;
    const std::string prefix = name.substr(0, name.size() - suffix.size());
    LmsLayout layout{"GitHub Classroom"};
    std::vector<Upload> uploads;
    for (const Entry* child : childrenOf(folder)) {
        const std::size_t start = child->name.find(prefix); // may follow the classroom's name
        const bool hasSlug = start != name.npos && (start == 0 || child->name[start - 1] == '-');
        const std::string login = child->name.substr(hasSlug ? start + prefix.size() : 0);
        if (child->kind == FileKind::Folder && child->name != name && !login.empty()
            && (hasSlug || child->isRepository))
            uploads.push_back({child, {{"github", login}}});
        else
            layout.unclaimed.push_back(child);
    }
    layout.submissions = submissionsOf(uploads, path);
    return uploads.empty() ? std::nullopt : std::optional(std::move(layout));
}

} // namespace

std::optional<LmsLayout> detectLmsLayout(
    const Entry& folder, const std::string& path, const ExpectedFile& expected) {
    if (auto layout = moodleLayout(folder, path))
        return layout;
    if (auto layout = gradescopeLayout(folder, path))
        return layout;
    if (auto layout = canvasLayout(folder, path, expected))
        return layout;
    return githubLayout(folder, path);
}

} // namespace ringside::submissions
