// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/hosts/node_exit.h"

#include "engine/base/error.h"
#include "engine/scenario/schema/json_text.h"

#include <algorithm>

namespace ringside {

std::string toJson(const ChildExit& end) {
    return jsonText(nlohmann::json{{"rank", end.rank}, {"clean", end.clean}, {"by_us", end.byUs},
        {"ending", endingIds[static_cast<std::size_t>(end.how.ending)]}, {"detail", end.how.detail},
        {"output", end.errorOutput}});
}

ChildExit exitFromJson(std::string_view text) {
    try {
        const nlohmann::json object = parsedJson(text);
        const auto ending = std::ranges::find(endingIds, object.at("ending").get<std::string>());
        return {object.at("rank"), object.at("clean"), object.at("by_us"),
            {ending == endingIds.end() ? Ending::None
                                       : static_cast<Ending>(ending - endingIds.begin()),
                object.at("detail")},
            object.at("output")};
    } catch (const nlohmann::json::exception&) {
        throw Error("received a malformed node-exit message");
    }
}

} // namespace ringside
