// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/schema/settings.h"
#include "engine/words/number_text.h"

#include <QString>
#include <QStringList>

#include <functional>
#include <optional>
#include <span>
#include <variant>
#include <vector>

namespace ringside {

/// A field that is a number. `whenNone` is what stands there for no number ("as the epochs say");
/// null where there must be one.
struct NumberField {
    std::function<std::optional<double>(const Scenario&)> get;
    std::function<void(Scenario&, std::optional<double>)> set;
    Unit unit = Unit::None;
    double low = 0, high = 0;
    bool whole = false;
    bool slider = false; ///< a slider with equal steps for equal ratios stands under the number
    const char* whenNone = nullptr;
};

/// A field that is on or off.
struct SwitchField {
    std::function<bool(const Scenario&)> get;
    std::function<void(Scenario&, bool)> set;
};

/// A field with one of a few words.
struct ChoiceField {
    std::vector<const char*> words; ///< for QCoreApplication::translate("ScenarioField", ...)
    std::function<int(const Scenario&)> get;
    std::function<void(Scenario&, int)> set;
};

/// A field that is typed as text: names, lists. `set` gives a sentence when it cannot be that.
struct TextField {
    std::function<QString(const Scenario&)> get;
    std::function<QString(Scenario&, const QString&)> set;
    const char* example = "";
};

using FieldEditorKind = std::variant<NumberField, SwitchField, ChoiceField, TextField>;

/// One setting of the engine as the set-up offers it: where it stands and what edits it. Its words
/// are the engine's, in the reader's language.
struct ScenarioField {
    const Setting& setting;
    const char* section; ///< to be translated in the context "ScenarioField"
    FieldEditorKind kind;

    const std::string& path() const { return setting.path; } ///< "cluster.latency_s"
    QString labelText() const;
    QString sectionText() const;
    QString tipText() const;
    /// Why it does nothing: "Only with parameter servers."
    QString reasonText(const Scenario& scenario) const;
    bool isFor(const Scenario& scenario) const;
    /// The value in words.
    QString valueText(const Scenario& scenario) const;
    /// Whether name, path or explanation contain all words of `search`.
    bool matches(const QString& search) const;
};

/// All fields, in the order in which they are offered.
const std::vector<ScenarioField>& scenarioFields();
/// Of several with this path, which are forms of one value, the first.
const ScenarioField* scenarioField(const QString& path);
/// What differs, for a menu: "Learning rate: 0.1 to 0.2", "Network and 2 more settings"; empty =
/// nothing.
QString changeText(const Scenario& before, const Scenario& after);

/// Named sets of what partial allreduce leaves open: no setting of its own, it sets several.
ScenarioField policiesField(const char* section);
/// What edits a setting; it refers to it.
FieldEditorKind editorKind(const Setting& setting);

} // namespace ringside
