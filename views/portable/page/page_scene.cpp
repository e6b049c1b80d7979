// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_scene.h"

#include "engine/scenario/schema/json_text.h"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <cmath>
#include <numbers>
#include <utility>

namespace ringside {

namespace {

void appendNumber(std::string& list, long number) {
    list.append(list.empty() ? "" : ",").append(std::to_string(number));
}

/// Each polygon is a list x, y, x, y, ... in thousandths.
std::string polygonsJson(const std::vector<std::vector<QPointF>>& polygons) {
    std::string json;
    for (const std::vector<QPointF>& polygon : polygons) {
        std::string numbers;
        for (const QPointF& point : polygon)
            for (const double value : {point.x(), point.y()})
                appendNumber(numbers, std::lround(1000 * value));
        json.append(json.empty() ? "[" : ",[").append(numbers) += ']';
    }
    return '[' + json + ']';
}

struct ShapeRun {
    std::span<const SceneShape> shapes;
    Lifetime lifetime;
};

/// In reverse order. A changing shape keeps its times outside the period.
std::vector<ShapeRun> runsOfShapes(const StageScene& scene, Lifetime period) {
    std::vector<ShapeRun> runs;
    for (const SceneShape& shape : scene.shapes) {
        const Lifetime visible = shape.lifetime.within(period),
                       lifetime = shape.changes() ? shape.lifetime : visible;
        if (visible.from >= visible.until)
            continue;
        if (!runs.empty() && runs.back().lifetime == lifetime
            && &runs.back().shapes.back() + 1 == &shape)
            runs.back().shapes = {runs.back().shapes.data(), &shape + 1};
        else
            runs.push_back({{&shape, 1}, lifetime});
    }
    std::ranges::reverse(runs);
    return runs;
}

} // namespace

int NumberedJson::of(const std::string& element) {
    const auto [found, isNew] = m_numbers.try_emplace(element, int(m_numbers.size()));
    if (isNew)
        m_elements.append(m_elements.empty() ? "" : ",").append(element);
    return found->second;
}

int PageScenes::word(const QString& text) {
    const auto [found, isNew] = m_knownWords.try_emplace(text);
    if (isNew)
        found->second = m_words.of(jsonText(nlohmann::json(text.toStdString())));
    return found->second;
}

QString PageScenes::inSlot(std::uint64_t slot, const QString& text) {
    const std::size_t number = m_slots.try_emplace(slot, m_slots.size()).first->second;
    m_stepTexts.resize(std::max(m_stepTexts.size(), number + 1));
    m_stepTexts[number] = word(text);
    return QChar(slotMarker) + QString::number(number);
}

int PageScenes::shape(const SceneShape& shape) {
    const auto quarters = [](double pixels) { return int(std::lround(4 * pixels)); };
    const auto tenthDegrees = [](double turns) { return int(std::lround(3600 * turns)); };
    const QRectF rect = shape.rect, end = shape.endRect.value_or(rect);
    const double heading = std::atan2(shape.heading.y(), shape.heading.x()) / std::numbers::pi;
    const QString text = shape.shorterTexts.isEmpty()
        ? shape.text
        : shape.text + u'\n' + shape.shorterTexts.join(u'\n');
    const Values values{int(shape.kind), int(shape.ink), quarters(rect.x()), quarters(rect.y()),
        quarters(rect.width()), quarters(rect.height()), quarters(end.x() - rect.x()),
        quarters(end.y() - rect.y()), quarters(end.width() - rect.width()),
        quarters(end.height() - rect.height()), quarters(shape.size), quarters(shape.sizeChange),
        quarters(shape.radius),
        text.isEmpty() ? 0 : word(shape.slot == 0 ? text : inSlot(shape.slot, text)),
        int(shape.style.ink), shape.style.align, int(shape.style.bold), int(shape.style.flow),
        int(std::lround(100 * shape.strength)),
        shape.heading == QPointF() ? 0 : 360 + int(std::lround(180 * heading)),
        tenthDegrees(shape.arcStart), tenthDegrees(shape.arcLength), tenthDegrees(shape.arcGrowth),
        shape.polygons.empty() ? 0 : m_polygons.of(polygonsJson(shape.polygons))};
    const auto [found, isNew] = m_shapes.try_emplace(values, int(m_shapes.size()));
    for (std::size_t i = 0; isNew && i < properties; ++i)
        appendNumber(m_columns[i], values[i] - std::exchange(m_lastShape[i], values[i]));
    return found->second;
}

int PageScenes::group(const std::vector<std::span<const SceneShape>>& versions) {
    std::string json;
    int previous = 0;
    for (const std::span<const SceneShape> shapes : versions) {
        std::string numbers;
        for (const SceneShape& one : shapes) {
            const int number = shape(one);
            appendNumber(numbers, number - std::exchange(previous, number));
        }
        json.append(json.empty() ? "[" : ",[").append(numbers) += ']';
    }
    return m_groups.of('[' + json + ']');
}

int PageScenes::group(const std::vector<StageScene>& versions) {
    std::vector<std::span<const SceneShape>> shapes;
    shapes.reserve(versions.size());
    for (const StageScene& scene : versions)
        shapes.emplace_back(scene.shapes);
    return group(shapes);
}

int PageScenes::item(int group, const QString& description) {
    return m_items.of('[' + std::to_string(group) + ','
        + std::to_string(description.isEmpty() ? 0 : word(description)) + ']');
}

/// The versions mostly have the same runs of shapes. Where they differ, the longest goes first.
std::vector<SceneUse> PageScenes::uses(const std::vector<StageScene>& versions, Lifetime period) {
    std::vector<std::vector<ShapeRun>> rest;
    rest.reserve(versions.size());
    for (const StageScene& scene : versions)
        rest.push_back(runsOfShapes(scene, period));
    std::vector<SceneUse> result;
    for (;;) {
        const auto& longest = *std::ranges::max_element(
            rest, {}, [](const std::vector<ShapeRun>& runs) { return runs.size(); });
        if (longest.empty())
            return result;
        const Lifetime lifetime = longest.back().lifetime;
        std::vector<std::span<const SceneShape>> shapes(rest.size());
        for (std::size_t i = 0; i < rest.size(); ++i)
            if (!rest[i].empty() && rest[i].back().lifetime == lifetime) {
                shapes[i] = rest[i].back().shapes;
                rest[i].pop_back();
            }
        result.push_back({item(group(shapes)), lifetime});
    }
}

std::string PageScenes::json() const {
    std::string shapes;
    for (const std::string& column : m_columns)
        shapes.append(shapes.empty() ? "[" : ",[").append(column) += ']';
    return R"({"shapes":[)" + shapes + R"(],"words":[)" + m_words.elements() + R"(],"polygons":[)"
        + m_polygons.elements() + R"(],"groups":[)" + m_groups.elements() + R"(],"items":[)"
        + m_items.elements() + "]}";
}

std::string PageScenes::takeGrowth() {
    std::string growth;
    auto* taken = m_taken.data();
    const auto take = [&](const std::string& text) {
        growth.append(text, std::exchange(*taken++, text.size()));
    };
    std::ranges::for_each(m_columns, take);
    for (const NumberedJson* table : {&m_words, &m_polygons, &m_groups, &m_items})
        take(table->elements());
    return growth;
}

void PageTimes::add(Time time) {
    m_times.push_back(m_units(time));
}

void PageTimes::add(const std::vector<SceneUse>& uses) {
    for (const auto& [item, shown, motion] : uses)
        for (const Time time : {shown.from, shown.until, motion.from, motion.until})
            add(time);
}

nlohmann::json PageTimes::sortedJson() {
    std::ranges::sort(m_times);
    m_times.erase(std::ranges::unique(m_times).begin(), m_times.end());
    return differences(m_times);
}

int PageTimes::indexOf(Time time) const {
    return int(std::ranges::lower_bound(m_times, m_units(time)) - m_times.begin());
}

/// Columns: the items; the starts, each from the end of the use before; the lengths; and by how
/// much the motion begins earlier and ends later.
nlohmann::json PageTimes::usesJson(const std::vector<SceneUse>& uses) const {
    std::array<std::vector<std::int64_t>, 5> columns;
    int end = 0;
    for (const auto& [item, shown, motion] : uses) {
        const int from = indexOf(shown.from), until = indexOf(shown.until);
        const std::array values{item, from - std::exchange(end, until), until - from,
            from - indexOf(motion.from), indexOf(motion.until) - until};
        for (std::size_t i = 0; i < values.size(); ++i)
            columns[i].push_back(values[i]);
    }
    nlohmann::json json = columns;
    json[0] = differences(columns[0]);
    return json;
}

nlohmann::json differences(const std::vector<std::int64_t>& numbers) {
    nlohmann::json result = nlohmann::json::array();
    for (std::int64_t last = 0; const std::int64_t number : numbers)
        result.push_back(number - std::exchange(last, number));
    return result;
}

} // namespace ringside
