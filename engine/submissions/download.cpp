// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/submissions/download.h"

#include "engine/submissions/file_contents.h"
#include "engine/submissions/lms_layouts.h"
#include "engine/submissions/lms_names.h"
#include "engine/submissions/plain_layout.h"

#include <algorithm>
#include <map>
#include <utility>

namespace ringside::submissions {

namespace {

/// The folder or archive that holds everything else in `folder`, or null.
const Entry* wrapperIn(const Entry& folder, const ExpectedFile& expected) {
    std::vector<const Entry*> entries = childrenOf(folder);
    std::erase_if(entries, [&](const Entry* entry) { return !canBeSubmission(*entry, expected); });
    return entries.size() == 1 && entries[0]->isContainer() ? entries[0] : nullptr;
}

/// Whether it is an LMS download, possibly inside wrappers.
bool addLmsSubmissions(const Entry& root, const ExpectedFile& expected, Download& download,
    std::vector<std::string>& ignored) {
    std::string path;
    for (const Entry* folder = &root; folder;) {
        if (auto layout = detectLmsLayout(*folder, path, expected)) {
            download.system = layout->system;
            download.submissions = std::move(layout->submissions);
            for (Submission& other : plainSubmissions(layout->unclaimed, path, expected, ignored)) {
                download.warnings.push_back(other.path + " is not part of the " + layout->system
                    + ", so its row has no LMS identity");
                download.submissions.push_back(std::move(other));
            }
            return true;
        }
        folder = wrapperIn(*folder, expected);
        if (folder)
            path = childPath(path, folder->name);
    }
    return false;
}

/// Namesakes get their ID, or else their path, in brackets.
void makeNamesUnique(std::vector<Submission>& submissions) {
    for (const bool byPath : {false, true}) {
        std::map<std::string, int> counts;
        for (const Submission& submission : submissions)
            ++counts[submission.student];
        for (Submission& submission : submissions)
            if (const std::string& suffix = byPath ? submission.path : submission.identity.id;
                counts[submission.student] > 1 && !suffix.empty())
                submission.student += " (" + suffix + ')';
    }
}

} // namespace

Download readDownload(const std::string& source, const ExpectedFile& expected, PlainFolder plain) {
    Download download;
    Entry root = listFileTree(source, download.warnings);
    download.diskFiles = loadContents(source, root, expected);
    std::vector<std::string> ignored;
    const auto moodleFolder = parseMoodleName(root.name);
    const bool isLms = !moodleFolder && addLmsSubmissions(root, expected, download, ignored);
    if (moodleFolder || (!isLms && plain == PlainFolder::OneStudent)) {
        const Identity identity = moodleFolder ? moodleFolder->identity : Identity();
        download.submissions = {{moodleFolder ? identity.name : root.name, identity, {}, {}}};
        collectFiles(root, {}, {}, download.submissions[0].files);
    } else if (!isLms) {
        // The archive of a class's folder gives the same rows as that folder.
        const Entry* wrapper = root.kind == FileKind::Archive ? wrapperIn(root, expected) : nullptr;
        const bool unwrap = wrapper && isGroupFolder(*wrapper, expected);
        download.submissions = plainSubmissions(
            childrenOf(unwrap ? *wrapper : root), unwrap ? wrapper->name : "", expected, ignored);
    }
    makeNamesUnique(download.submissions);
    if (!ignored.empty())
        download.warnings.push_back("ignored files of no student: " + shortList(ignored, 10));
    return download;
}

} // namespace ringside::submissions
