// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_symbols.h"

#include <cmath>
#include <ranges>

namespace ringside {

namespace {

std::string inkName(Ink ink) {
    return std::string(inkNames[std::size_t(ink)]);
}

/// Each polygon is a list x, y, x, y, ... in hundredths of the symbol's height.
nlohmann::json symbolData(const Symbol& symbol) {
    nlohmann::json shapes = nlohmann::json::array();
    for (const SymbolShape& shape : symbol.shapes) {
        std::vector<std::vector<long>> polygons;
        for (const std::vector<QPointF>& polygon : shape.polygons) {
            std::vector<long>& numbers = polygons.emplace_back();
            for (const QPointF& point : polygon)
                numbers.insert(
                    numbers.end(), {std::lround(100 * point.x()), std::lround(100 * point.y())});
        }
        shapes.push_back({{"ink", inkName(shape.ink)}, {"polygons", polygons}});
    }
    return {{"shapes", shapes}, {"width", symbol.width}, {"label", symbol.label.toStdString()},
        {"labelInk", inkName(symbol.labelInk)}};
}

nlohmann::json entryData(const KeyEntry& entry) {
    return {{"symbol", symbolData(entry.symbol)}, {"text", entry.text.toStdString()}};
}

} // namespace

nlohmann::json keyData(const std::vector<KeyEntry>& entries) {
    nlohmann::json list = nlohmann::json::array();
    for (const KeyEntry& entry : entries | std::views::drop(3))
        list.push_back(entryData(entry));
    return list;
}

nlohmann::json sharedSymbols() {
    nlohmann::json all{{"inks", inkNames}, {"control", symbolData(controlMessageSymbol())},
        {"cut", entryData(cutLinkEntry())}};
    for (int i = 0; i < activityCount; ++i) {
        const ActivityStyle& style = activityStyle(Activity(i));
        all["activities"].push_back({{"fill", inkName(style.fill)}, {"text", inkName(style.text)},
            {"icon", symbolData(style.icon)}, {"entry", entryData(keyEntry(Activity(i)))}});
    }
    for (int i = 0; i < contributionCount; ++i)
        all["contributions"].push_back(entryData(keyEntry(Contribution(i))));
    return all;
}

} // namespace ringside
