// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_symbols.h"

#include <algorithm>
#include <cmath>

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
    const std::vector<KeyEntry> states = stateKey();
    for (const KeyEntry& entry : entries)
        if (std::ranges::count(states, entry.text, &KeyEntry::text) == 0)
            list.push_back(entryData(entry));
    return list;
}

nlohmann::json sharedSymbols() {
    nlohmann::json all{{"inks", inkNames}, {"control", symbolData(controlMessageSymbol())},
        {"cut", entryData(cutLinkEntry())}, {"message", symbolData(roundMessageSymbol({}))},
        {"weights", symbolData(squareMessageSymbol({}))},
        {"messageSizes", {messageSizeExponent, minMessageSize, minLabelledMessageSize, dashLength}},
        {"freshAndStale", symbolData(contributionSymbol(Contribution::Fresh, 1))},
        {"tip", {tipLength, tipWidth}}, {"maxCountedSum", maxCountedSum}};
    const RoundMetrics& round = roundMetrics;
    all["round"] = {{"outer", round.outer}, {"inner", round.inner}, {"thinInner", round.thinInner},
        {"gap", round.gap}, {"name", round.name}, {"note", round.note}, {"icon", round.icon},
        {"line", round.line}};
    for (int shade = int(Ink::FirstSum); shade <= int(Ink::CompleteSum); ++shade)
        all["sums"].push_back(
            nlohmann::json::array({inkName(Ink(shade)), inkName(textOnSum(Ink(shade)))}));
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
