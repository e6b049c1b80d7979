// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/scenario/live_fields.h"

#include "engine/scenario/schema/scenario_json.h"
#include "engine/scenario/schema/settings.h"

#include "engine/scenario/schema/json_text.h"
#include <QJsonArray>
#include <QJsonDocument>

namespace ringside {

namespace {

using Json = nlohmann::ordered_json;

QJsonValue qtValueOf(const Json& value) {
    const std::string text = jsonText(Json::array({value}));
    return QJsonDocument::fromJson(QByteArray::fromStdString(text)).array().at(0);
}

/// Whether they are the same but for settings that may change then, or even later.
bool differOnlyIn(Changeable earliest, Scenario a, const Scenario& b) {
    a.name = b.name; // these only describe the settings
    a.notes = b.notes;
    for (const Setting& setting : settings())
        if (setting.changeable >= earliest)
            setting.set(a, setting.value(b));
    return scenarioToJson(a) == scenarioToJson(b);
}

/// Calls `use(setting, value)` for what differs and may change then.
template <class Use>
void forEachChange(Changeable when, const Scenario& before, const Scenario& after, Use use) {
    for (const Setting& setting : settings())
        if (setting.changeable == when)
            if (const Json value = setting.value(after); value != setting.value(before))
                use(setting, value);
}

QStringList changedSettings(Changeable when, const Scenario& before, const Scenario& after) {
    QStringList texts;
    forEachChange(when, before, after, [&](const Setting& setting, const Json& value) {
        texts << QString::fromStdString(setting.path + '=' + jsonText(value));
    });
    return texts;
}

} // namespace

bool differLiveOnly(const Scenario& a, const Scenario& b) {
    return differOnlyIn(Changeable::Live, a, b);
}

bool differForkOnly(const Scenario& a, const Scenario& b) {
    return differOnlyIn(Changeable::InFork, a, b);
}

std::vector<QJsonObject> liveOrders(const Scenario& before, const Scenario& after) {
    std::vector<QJsonObject> orders;
    forEachChange(Changeable::Live, before, after, [&](const Setting& setting, const Json& value) {
        orders.push_back({{QStringLiteral("do"), QStringLiteral("set")},
            {QStringLiteral("path"), QString::fromStdString(setting.path)},
            {QStringLiteral("value"), qtValueOf(value)}});
    });
    return orders;
}

QStringList forkSettings(const Scenario& before, const Scenario& after) {
    return changedSettings(Changeable::InFork, before, after);
}

QStringList liveSettings(const Scenario& before, const Scenario& after) {
    return changedSettings(Changeable::Live, before, after);
}

} // namespace ringside
