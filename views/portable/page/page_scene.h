// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/scene.h"

#include <nlohmann/json_fwd.hpp>

#include <array>
#include <functional>
#include <map>
#include <span>
#include <string>
#include <utility>

namespace ringside {

/// A page's texts may contain these. The player writes how much of the shape's motion is done, in
/// percent, or how long ago it began.
inline constexpr char16_t percentCounter = 1, durationCounter = 2;
/// Followed by a number, it stands for that one of the step's own texts; see SceneShape::slot.
inline constexpr char16_t slotMarker = 3;

/// A JSON array that has each element once, in the order in which they come.
class NumberedJson {
public:
    int of(const std::string& element);
    /// Without the brackets.
    const std::string& elements() const { return m_elements; }

private:
    std::map<std::string, int> m_numbers;
    std::string m_elements;
};

/// When a page shows an item of its PageScenes.
struct SceneUse {
    int item = 0;
    Lifetime shown;
    Lifetime motion = shown; ///< during which its shapes change
};

/// The shapes of a page, for resources/page/scene.js. Each shape and each group of shapes is stored
/// once, so a step only says when it shows which. A group has a version for each screen width.
class PageScenes {
public:
    PageScenes() { word({}); }

    int word(const QString&);
    /// The lifetimes of its shapes are ignored.
    int group(const std::vector<std::span<const SceneShape>>& versions);
    int group(const std::vector<StageScene>& versions);
    /// A group with its description for screen readers.
    int item(int group, const QString& description = {});
    /// Groups the consecutive shapes that have the same lifetime within `period`.
    std::vector<SceneUse> uses(const std::vector<StageScene>& versions, Lifetime period);
    /// Keeps the text for takeStepTexts(), and returns what stands for it.
    QString inSlot(std::uint64_t slot, const QString& text);
    /// The words of the slots that were used since the last call; 0 for the others.
    std::vector<int> takeStepTexts() { return std::exchange(m_stepTexts, {}); }

    std::string json() const;
    /// What json() has gained since the last call.
    std::string takeGrowth();

private:
    static constexpr std::size_t properties = 24;
    using Values = std::array<int, properties>;

    int shape(const SceneShape&);

    std::map<Values, int> m_shapes;
    std::map<QString, int> m_knownWords;
    std::map<std::uint64_t, std::size_t> m_slots;
    std::vector<int> m_stepTexts;
    Values m_lastShape{};
    std::array<std::string, properties> m_columns; ///< differences, which compress well
    NumberedJson m_words, m_polygons, m_groups, m_items;
    std::array<std::size_t, properties + 4> m_taken{};
};

/// Numbers the times of one step, so that each is stored once.
class PageTimes {
public:
    /// `units` rounds a time to what the page stores.
    explicit PageTimes(std::function<std::int64_t(Time)> units)
        : m_units(std::move(units)) { }

    void add(Time);
    void add(const std::vector<SceneUse>&);
    /// Call it after the last add(), and before the functions below.
    nlohmann::json sortedJson();
    int indexOf(Time) const;
    nlohmann::json usesJson(const std::vector<SceneUse>&) const;

private:
    std::function<std::int64_t(Time)> m_units;
    std::vector<std::int64_t> m_times;
};

/// Each number as its difference from the one before.
nlohmann::json differences(const std::vector<std::int64_t>&);

} // namespace ringside
