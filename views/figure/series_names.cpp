// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/figure/series_names.h"

#include "engine/scenario/schema/settings.h"
#include "engine/scenario/workload.h"
#include "views/figure/setting_phrases.h"
#include "views/portable/scenario/result_names.h"
#include "views/portable/words/catalog_words.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <numeric>
#include <set>

namespace ringside {

namespace {

using Phrases = std::vector<SettingPhrase>;

constexpr std::string_view remarkPath = "remark";

/// Whether one of the paths is the phrase's, a part of it, or a setting that it stands for.
bool concerns(const SettingPhrase& phrase, const PathSet& paths) {
    return std::ranges::any_of(paths, [&](const std::string& path) {
        const std::string& own = phrase.path;
        return own == path || std::ranges::count(phrase.covers, path) > 0
            || (own.starts_with(path) && (own[path.size()] == '.' || own[path.size()] == '['));
    });
}

bool containsPhrase(const Phrases& phrases, const SettingPhrase& phrase) {
    return std::ranges::any_of(phrases, [&](const SettingPhrase& other) {
        return other.path == phrase.path && other.text == phrase.text && other.head == phrase.head;
    });
}

bool hasPath(const Phrases& phrases, const std::string& path) {
    return std::ranges::count(phrases, path, &SettingPhrase::path) > 0;
}

bool isCovered(const SettingPhrase& phrase, const Phrases& presets) {
    return std::ranges::any_of(presets, [&](const SettingPhrase& preset) {
        return std::ranges::count(preset.covers, phrase.path) > 0;
    });
}

class SeriesNamer {
public:
    SeriesNamer(const std::vector<FigureSubject>& subjects, const SubjectNaming& naming)
        : m_subjects(subjects)
        , m_naming(naming) { }

    SeriesNames name();

private:
    Phrases phrasesOf(const std::vector<const Scenario*>&) const;
    void separate();
    QString nameOf(std::size_t index, const PathSet& paths) const;
    QStringList namesFrom(const PathSet& paths) const;
    std::vector<std::string> candidatePaths(const PathSet& chosen) const;
    QStringList chooseNames();
    std::vector<SeriesDetail> details(const QStringList& names) const;
    QStringList groupNames(const std::vector<std::size_t>& group, const QStringList& names) const;

    const std::vector<FigureSubject>& m_subjects;
    const SubjectNaming& m_naming;
    Phrases m_shared;
    std::vector<Phrases> m_own; ///< by subject: what is not shared
    PathSet m_named;
};

Phrases SeriesNamer::phrasesOf(const std::vector<const Scenario*>& scenarios) const {
    Phrases phrases = commonSettings(scenarios);
    std::erase_if(
        phrases, [&](const SettingPhrase& one) { return concerns(one, m_naming.ignored); });
    for (SettingPhrase& phrase : phrases)
        if (phrase.path == "training.learning_rate" || phrase.path == "training.optimizer")
            phrase.isNotable = phrase.isNotable || m_naming.showsLearning;
    return phrases;
}

/// A default is worth stating where another subject has a different value.
void SeriesNamer::separate() {
    std::vector<const Scenario*> all;
    for (const FigureSubject& subject : m_subjects) {
        const auto first = std::ssize(all);
        for (const Scenario& scenario : subject.scenarios)
            all.push_back(&scenario);
        Phrases& own = m_own.emplace_back(phrasesOf({all.begin() + first, all.end()}));
        for (const QString& remark : subject.remarks)
            own.push_back({.path = std::string(remarkPath), .text = remark});
    }
    Phrases common = m_subjects.size() == 1 ? m_own.front() : phrasesOf(all);
    for (const SettingPhrase& phrase : m_own.front())
        if (phrase.path == remarkPath && !containsPhrase(common, phrase))
            common.push_back(phrase);
    for (const SettingPhrase& phrase : common)
        if (std::ranges::all_of(m_own, [&](const Phrases& own) {
                return phrase.path == remarkPath ? containsPhrase(own, phrase)
                                                 : hasPath(own, phrase.path);
            }))
            m_shared.push_back(phrase);
    for (Phrases& own : m_own) {
        const Phrases presets = own;
        std::erase_if(own, [&](const SettingPhrase& phrase) {
            if (phrase.path == remarkPath)
                return containsPhrase(m_shared, phrase);
            return hasPath(m_shared, phrase.path) || isCovered(phrase, presets)
                || (!phrase.isNotable && hasPath(common, phrase.path));
        });
    }
    const Phrases presets = m_shared;
    std::erase_if(m_shared,
        [&](const SettingPhrase& one) { return !one.isNotable || isCovered(one, presets); });
}

QString SeriesNamer::nameOf(std::size_t index, const PathSet& paths) const {
    Phrases parts;
    std::ranges::copy_if(m_own[index], std::back_inserter(parts),
        [&](const SettingPhrase& one) { return concerns(one, paths); });
    const FigureSubject& subject = m_subjects[index];
    for (SettingPhrase& part : parts)
        if (std::ranges::count(m_shared, part.head, &SettingPhrase::head) > 0)
            part.head.clear(); // the caption has it
    std::erase_if(
        parts, [](const SettingPhrase& one) { return !one.isNotable && !one.head.isEmpty(); });
    const Scenario& scenario = subject.scenarios.front();
    QString name = joinedPhrases(parts).join(QStringLiteral(", "));
    if (name.isEmpty())
        name = architectureName(scenario);
    else if (!name.startsWith(architectureName(scenario))) // which may be a file name
        name = capital(name);
    return subject.period.isEmpty() ? name : QStringLiteral("%1 (%2)").arg(name, subject.period);
}

QStringList SeriesNamer::namesFrom(const PathSet& paths) const {
    QStringList names;
    for (std::size_t index = 0; index < m_subjects.size(); ++index)
        names << nameOf(index, paths);
    return names;
}

/// What the user chose comes before what follows from it, and the seed last.
std::vector<std::string> SeriesNamer::candidatePaths(const PathSet& chosen) const {
    std::vector<std::pair<int, std::string>> ranked;
    for (const Phrases& own : m_own)
        for (const SettingPhrase& phrase : own)
            ranked.emplace_back(phrase.path == "seed"                           ? 3
                    : phrase.path == remarkPath                                 ? 2
                    : concerns(phrase, chosen) || phrase.path == "model.preset" ? 0
                                                                                : 1,
                phrase.path.substr(0, phrase.path.find('[')));
    std::ranges::stable_sort(ranked, {}, &std::pair<int, std::string>::first);
    std::vector<std::string> paths;
    for (const auto& [rank, path] : ranked)
        if (std::ranges::count(paths, path) == 0)
            paths.push_back(path);
    return paths;
}

/// A setting joins the names if it tells more of them apart, or if the user chose it and they stay
/// short.
QStringList SeriesNamer::chooseNames() {
    constexpr qsizetype usualLength = 40; // characters that fit into a legend of one column
    std::vector<Scenario> scenarios;
    scenarios.reserve(m_subjects.size());
    for (const FigureSubject& subject : m_subjects)
        scenarios.push_back(subject.scenarios.back());
    const auto distinct = [](const QStringList& names) {
        return std::set<QString>(names.begin(), names.end()).size();
    };
    m_named = {"architecture.kind"};
    QStringList plain = namesFrom(m_named);
    const PathSet chosen = scenarios.size() > 1
        ? nameResults(scenarios, {.ignored = m_naming.ignored}).chosen
        : PathSet();
    for (const std::string& path : candidatePaths(chosen)) {
        PathSet more = m_named;
        more.insert(path);
        const QStringList longer = namesFrom(more);
        const bool isMain = chosen.contains(path) && path != "seed"
            && std::ranges::max(longer, {}, &QString::size).size() <= usualLength;
        if (isMain || distinct(longer) > distinct(plain)) {
            m_named = more;
            plain = longer;
        }
    }
    QStringList names;
    for (auto name = plain.cbegin(); name != plain.cend(); ++name)
        names << (plain.count(*name) == 1 ? *name
                                          : QStringLiteral("%1 (%2)").arg(*name).arg(
                                              std::count(plain.cbegin(), name + 1, *name)));
    return names;
}

/// The names of architectures where they stand for several whole series.
QStringList SeriesNamer::groupNames(
    const std::vector<std::size_t>& group, const QStringList& names) const {
    const auto kindOf = [this](std::size_t index) {
        return architectureName(m_subjects[index].scenarios.front());
    };
    QStringList kinds, own;
    for (const std::size_t index : group) {
        kinds << kindOf(index);
        own << names[qsizetype(index)];
    }
    kinds.removeDuplicates();
    std::size_t ofKinds = 0;
    for (std::size_t index = 0; index < m_subjects.size(); ++index)
        ofKinds += kinds.contains(kindOf(index)) ? 1 : 0;
    return ofKinds == group.size() && kinds.size() < own.size() ? kinds : own;
}

std::vector<SeriesDetail> SeriesNamer::details(const QStringList& names) const {
    std::vector<std::pair<std::vector<std::size_t>, Phrases>> groups;
    for (std::size_t first = 0; first < m_own.size(); ++first)
        for (const SettingPhrase& phrase : m_own[first]) {
            if (concerns(phrase, m_named) || !phrase.isNotable)
                continue;
            std::vector<std::size_t> holders;
            for (std::size_t index = 0; index < m_own.size(); ++index)
                if (containsPhrase(m_own[index], phrase))
                    holders.push_back(index);
            if (holders.front() != first)
                continue;
            auto group = std::ranges::find_if(
                groups, [&](const auto& known) { return known.first == holders; });
            if (group == groups.end())
                group = groups.insert(groups.end(), {holders, {}});
            group->second.push_back(phrase);
        }
    std::vector<SeriesDetail> all;
    for (const auto& [holders, phrases] : groups)
        if (const QString text = joinedPhrases(phrases).join(QStringLiteral(", ")); !text.isEmpty())
            all.push_back({groupNames(holders, names), text});
    return all;
}

SeriesNames SeriesNamer::name() {
    separate();
    QStringList names;
    m_named = m_naming.inLabels;
    if (m_named.empty())
        names = chooseNames();
    else
        for (const FigureSubject& subject : m_subjects)
            names << subject.label;
    return {names, joinedPhrases(m_shared), details(names)};
}

} // namespace

SeriesNames nameSeries(const std::vector<FigureSubject>& subjects, const SubjectNaming& naming) {
    return subjects.empty() ? SeriesNames() : SeriesNamer(subjects, naming).name();
}

std::vector<int> orderOfSettings(const std::vector<const Scenario*>& scenarios) {
    const auto comesFirst = [&](std::size_t a, std::size_t b) {
        for (const Setting& field : settings())
            if (field.path != "name" && field.path != "notes" && field.path != "seed")
                if (const auto first = field.value(*scenarios[a]),
                    second = field.value(*scenarios[b]);
                    first != second)
                    return first < second;
        return false;
    };
    std::vector<std::size_t> sorted(scenarios.size());
    std::iota(sorted.begin(), sorted.end(), std::size_t{0});
    std::ranges::stable_sort(sorted, comesFirst);
    std::vector<int> order(scenarios.size());
    for (std::size_t rank = 0; rank < sorted.size(); ++rank)
        order[sorted[rank]] = int(rank);
    return order;
}

} // namespace ringside
