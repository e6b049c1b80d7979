// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/schema/settings.h"

#include "engine/scenario/schema/field_values.h"
#include "engine/scenario/transformer/transformer.h"

#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

using Acts = std::function<bool(const Scenario&)>;

template <typename Value>
struct TypeOf {
    static constexpr bool optional = false;
    using type = Value;
};
template <typename Value>
struct TypeOf<std::optional<Value>> {
    static constexpr bool optional = true;
    using type = Value;
};

template <typename Value>
constexpr SettingType settingType() {
    if constexpr (std::is_same_v<Value, bool>)
        return SettingType::Switch;
    else if constexpr (std::is_integral_v<Value>)
        return SettingType::WholeNumber;
    else if constexpr (std::is_floating_point_v<Value>)
        return SettingType::Number;
    else if constexpr (std::is_enum_v<Value>)
        return SettingType::Word;
    else if constexpr (std::is_same_v<Value, std::string>)
        return SettingType::Text;
    else
        return SettingType::List;
}

std::string joined(const std::string& at, std::string_view name) {
    return at + (at.empty() || name.starts_with('[') ? "" : ".") + std::string(name);
}

/// All but its value. `place` finds the struct that has the field: nullptr in a scenario without
/// it, made where the scenario may be changed.
template <typename Value, typename Part, typename Member, typename Place>
Setting described(
    const std::string& at, const Field<Part, Member>& field, Place place, Acts above) {
    Setting setting;
    setting.path = joined(at, field.name);
    setting.label = field.label;
    setting.about = field.about;
    setting.type = settingType<Value>();
    setting.allowed = field.allowed;
    setting.changeable = field.changeable;
    setting.reason = *field.there.reason ? field.there.reason : field.acts.reason;
    setting.acts
        = [above, place, there = field.there, acts = field.acts](const Scenario& scenario) {
              const Part* part = place(scenario);
              return (!above || above(scenario)) && acts.of(scenario) && (!part || there.of(*part));
          };
    if constexpr (std::is_enum_v<Value>)
        for (const Word<Value>& word : vocabulary<Value>().words)
            setting.words.push_back(word.text);
    return setting;
}

/// Finds what an optional holds, and makes it where the scenario may be changed.
template <typename Place>
auto heldBy(Place place) {
    return [place](auto& scenario) {
        auto* part = place(scenario);
        if constexpr (!std::is_const_v<std::remove_reference_t<decltype(scenario)>>)
            if (!*part)
                part->emplace();
        return part && *part ? &**part : nullptr;
    };
}

/// The first field of a part that may be missing stands for it: without a value, the part is not
/// there.
template <typename Place>
void standForPart(Setting& first, Place part) {
    first.mayBeMissing = true;
    first.set = [part, set = first.set](Scenario& scenario, const nlohmann::json& value) {
        if (value.is_null())
            part(scenario)->reset();
        else
            set(scenario, value);
    };
}

/// Of objects in a list: which kinds have the field.
template <HasFields Item, typename Value>
std::string kindsWith(const Field<Item, Value>& field) {
    std::string kinds;
    forEachField<Item>([&](const auto& kind) {
        using Kind = std::remove_reference_t<decltype(std::declval<Item&>().*kind.member)>;
        if constexpr (std::is_enum_v<Kind>)
            for (const Word<Kind>& word : vocabulary<Kind>().words) {
                Item item;
                item.*kind.member = word.value;
                if (field.there.of(item))
                    kinds += (kinds.empty() ? "" : ", ") + std::string(word.text);
            }
    });
    return kinds;
}

template <typename Value>
void addEntries(std::vector<Setting>&, const Value&) { }
template <HasFields Item>
void addEntries(std::vector<Setting>& entries, const std::vector<Item>&) {
    forEachField<Item>([&](const auto& field) {
        using Member = std::remove_reference_t<decltype(std::declval<Item&>().*field.member)>;
        entries.push_back(described<typename TypeOf<Member>::type>(
            "", field, [](const Scenario&) -> const Item* { return nullptr; }, {}));
        if (field.there.holds)
            entries.back().reason = "Applies only to " + kindsWith(field) + '.';
    });
}

template <HasFields Part, typename Place>
void addSettings(std::vector<Setting>& all, const std::string& at, Place place, const Acts& above,
    Effect inherited) {
    forEachField<Part>([&](const auto& field) {
        using Member = std::remove_reference_t<decltype(std::declval<Part&>().*field.member)>;
        using Value = typename TypeOf<Member>::type;
        const auto inside = [place, member = field.member](auto& scenario) {
            auto* part = place(scenario);
            return part ? &(part->*member) : nullptr;
        };
        Setting setting = described<Value>(at, field, place, above);
        setting.effect = field.effect == Effect::Inherited ? inherited : field.effect;
        if constexpr (HasFields<Member>) {
            addSettings<Value>(all, setting.path, inside, setting.acts, setting.effect);
        } else if constexpr (HasFields<Value>) {
            const std::size_t first = all.size();
            addSettings<Value>(all, setting.path, heldBy(inside), setting.acts, setting.effect);
            standForPart(all[first], inside);
        } else {
            setting.mayBeMissing = TypeOf<Member>::optional;
            addEntries(setting.entries, Member{});
            setting.value = [inside](const Scenario& scenario) {
                const auto* value = inside(scenario);
                return value ? jsonOf(*value) : Json(nullptr);
            };
            setting.set = [inside](Scenario& scenario, const nlohmann::json& value) {
                std::vector<Fault> faults;
                const nlohmann::json object{{"value", value}};
                ObjectReader reader(object, "", faults);
                Member read{};
                readValue(reader, "value", read);
                if (faults.empty()) // what cannot be read changes nothing
                    *inside(scenario) = std::move(read);
            };
            all.push_back(std::move(setting));
        }
    });
}

} // namespace

const std::vector<Setting>& settings() {
    static const std::vector<Setting> all = [] {
        std::vector<Setting> settings;
        addSettings<Scenario>(
            settings, "", [](auto& scenario) { return &scenario; }, {}, Effect::Both);
        Setting& count
            = *std::ranges::find(settings, "model.transformer.parameters", &Setting::path);
        count.set = [set = count.set](Scenario& scenario, const nlohmann::json& value) {
            set(scenario, value);
            scenario.model.transformer = withStandardShape(transformerOf(scenario));
        };
        return settings;
    }();
    return all;
}

std::string allowedText(const Setting& setting) {
    std::string text;
    switch (setting.type) {
    case SettingType::Number:
    case SettingType::WholeNumber:
        if (setting.path == "cluster.gradient_bits")
            return "16 or 32";
        text = std::isfinite(setting.allowed.high) ? rangeText(setting.allowed) : "a whole number";
        break;
    case SettingType::Switch:
        text = "true or false";
        break;
    case SettingType::Word:
        for (const std::string_view word : setting.words)
            text += (text.empty() ? "" : ", ") + std::string(word);
        break;
    case SettingType::Text:
        text = "a string";
        break;
    case SettingType::List:
        text = setting.path == "cluster.allreduce_table" ? "an object" : "a list";
        break;
    }
    return setting.mayBeMissing ? text + ", or null" : text;
}

bool isLiveField(std::string_view path) {
    return std::ranges::any_of(settings(), [&](const Setting& field) {
        return field.changeable == Changeable::Live && path.starts_with(field.path)
            && (path.size() == field.path.size() || path[field.path.size()] == '.'
                || path[field.path.size()] == '[');
    });
}

Phrase notLive(const std::string& path) {
    std::vector<std::string> live;
    for (const Setting& field : settings())
        if (field.changeable == Changeable::Live)
            live.push_back(field.path);
    std::string text = shortName(path) + " cannot change during a run; only " + live.front();
    for (std::size_t i = 1; i < live.size(); ++i)
        text += (i + 1 == live.size() ? " and " : ", ") + live[i];
    return Phrase(text + " can be changed")
        .inGui(phrase("this setting cannot change during a run"));
}

const Setting* setting(std::string_view path) {
    const auto found = std::ranges::find(settings(), path, &Setting::path);
    return found == settings().end() ? nullptr : &*found;
}

Scenario withoutEffect(Scenario scenario, Effect effect) {
    Scenario defaults;
    if (scenario.model.transformer)
        defaults.model.transformer.emplace();
    for (const Setting& field : settings())
        if (field.effect == effect && field.value(scenario) != field.value(defaults))
            field.set(scenario, field.value(defaults));
    return scenario;
}

} // namespace ringside
