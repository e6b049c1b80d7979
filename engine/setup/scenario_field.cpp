// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/setup/scenario_field.h"
#include "engine/scenario/validation/unused_settings.h"
#include "engine/scenario/workload.h"
#include "engine/setup/choices.h"
#include "engine/setup/editor_words.h"
#include "engine/words/number_text.h"
#include "engine/words/setting_label.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringside {

namespace {

QString translatedField(const char* text) {
    return QCoreApplication::translate("ScenarioField", text);
}

struct ValueWords {
    const Scenario& scenario;
    QString operator()(const NumberField& field) const {
        const auto value = field.get(scenario);
        return value ? unitText(*value, field.unit)
                     : translatedField(field.whenNone ? field.whenNone : "");
    }
    QString operator()(const SwitchField& field) const {
        return field.get(scenario) ? QCoreApplication::translate("ScenarioField", "on")
                                   : QCoreApplication::translate("ScenarioField", "off");
    }
    QString operator()(const ChoiceField& field) const {
        const int index = field.get(scenario);
        return index >= 0 && std::size_t(index) < field.words.size()
            ? choiceLabel(field.words[std::size_t(index)], scenario)
            : QString();
    }
    QString operator()(const TextField& field) const { return field.get(scenario); }
};

/// Where the settings stand whose path begins like this, in the order of the panel; the longest
/// beginning counts.
struct FieldPlace {
    std::string_view begin;
    const char* section;
};
constexpr const char* network = QT_TRANSLATE_NOOP("ScenarioField", "Network");
constexpr const char* times = QT_TRANSLATE_NOOP("ScenarioField", "Compute times");
constexpr const char* model = QT_TRANSLATE_NOOP("ScenarioField", "Model and data");
constexpr FieldPlace places[]{
    {"architecture", QT_TRANSLATE_NOOP("ScenarioField", "Architecture")},
    {"cluster.workers", network},
    {"cluster.emulate", network},
    {"cluster.bandwidth_bits_per_s", network},
    {"cluster.latency_s", network},
    {"cluster.jitter_s", network},
    {"cluster.loss", network},
    {"cluster", network},
    {"cluster.compute", times},
    {"cluster.stragglers", times},
    {"cluster.gpu.", times},
    {"cluster.gradient_", model},
    {"model", model},
    {"data", model},
    {"training", QT_TRANSLATE_NOOP("ScenarioField", "Training")},
    {"", QT_TRANSLATE_NOOP("ScenarioField", "This scenario")},
};

const FieldPlace* placeOf(const std::string& path) {
    const FieldPlace* place = nullptr;
    for (const FieldPlace& next : places)
        if (path.starts_with(next.begin) && (!place || next.begin.size() > place->begin.size()))
            place = &next;
    return place;
}

constexpr qsizetype longestValue = 24; ///< characters of a value in a menu

QString shortened(const QString& text) {
    return text.size() > longestValue ? text.left(longestValue - 1) + QString::fromUtf8("…") : text;
}

} // namespace

QString ScenarioField::labelText() const {
    return settingLabel(setting);
}

QString ScenarioField::sectionText() const {
    return translatedField(section);
}

QString ScenarioField::tipText() const {
    return translatedField(setting.about);
}

QString ScenarioField::reasonText(const Scenario& scenario) const {
    return translatedField(whyWithoutEffect(setting, scenario).c_str());
}

bool ScenarioField::isFor(const Scenario& scenario) const {
    return takesEffect(setting, scenario);
}

QString ScenarioField::valueText(const Scenario& scenario) const {
    return std::visit(ValueWords{scenario}, kind);
}

bool ScenarioField::matches(const QString& search) const {
    const QString all
        = QStringList{labelText(), QString::fromStdString(path()), tipText(), sectionText()}.join(
            QLatin1Char(' '));
    for (const QString& word : search.split(QLatin1Char(' '), Qt::SkipEmptyParts))
        if (!all.contains(word, Qt::CaseInsensitive))
            return false;
    return true;
}

const std::vector<ScenarioField>& scenarioFields() {
    static const std::vector<ScenarioField> all = [] {
        std::vector<ScenarioField> fields;
        for (const FieldPlace& place : places)
            for (const Setting& setting : settings()) {
                // The architecture has a list of its own, with pictures.
                if (placeOf(setting.path) != &place || setting.path == "architecture.kind")
                    continue;
                if (setting.path == "architecture.quorum")
                    fields.push_back(policiesField(place.section));
                fields.push_back({setting, place.section, editorKind(setting)});
            }
        return fields;
    }();
    return all;
}

const ScenarioField* scenarioField(const QString& path) {
    const auto found
        = std::ranges::find(scenarioFields(), path.toStdString(), &ScenarioField::path);
    return found == scenarioFields().end() ? nullptr : &*found;
}

QString changeText(const Scenario& before, const Scenario& after) {
    const ScenarioField* first = nullptr;
    int changed = 0;
    for (const ScenarioField& field : scenarioFields())
        if (field.valueText(before) != field.valueText(after)) {
            first = first ? first : &field;
            ++changed;
        }
    if (!first)
        return before == after ? QString()
                               : QCoreApplication::translate("ScenarioField", "small change");
    const QString label = settingLabel(first->setting, &after);
    if (changed == 1 && first->path() == "cluster.stragglers")
        return QStringLiteral("%1: %2").arg(label, stragglerText(after));
    if (changed == 1 && first->setting.type == SettingType::List && first->path() != "model.layers")
        return label; // its value is JSON
    if (changed == 1)
        return QCoreApplication::translate("ScenarioField", "%1: from %2 to %3")
            .arg(label, shortened(first->valueText(before)), shortened(first->valueText(after)));
    const int others = changed - 1;
    return pluralText(others,
        QCoreApplication::translate("ScenarioField", "%1 and %n more setting"),
        QCoreApplication::translate("ScenarioField", "%1 and %n more settings"))
        .arg(label);
}

} // namespace ringside
