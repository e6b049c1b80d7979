// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/adaptation.h"

namespace ringside {

/// The settings in which two scenarios differ. All of cluster.compute counts as one.
PathSet changedPaths(const Scenario& before, const Scenario& after);
/// Copies one of those settings.
void copySetting(const std::string& path, const Scenario& from, Scenario& to);

/// What the user of a GUI has asked for: a scenario, edits of it, and an architecture. Adjustments
/// are never stored, so they end with the architecture that needed them.
class ScenarioRequest {
public:
    /// A starting point that adapt() may adjust, such as a built-in scenario.
    explicit ScenarioRequest(const Scenario& example = {});
    /// A scenario that keeps its meaning, such as that of a file: adapted() returns it unchanged.
    static ScenarioRequest exactly(const Scenario& scenario);

    const Scenario& origin() const { return m_origin; }
    /// The origin with the user's edits, under its own architecture.
    const Scenario& scenario() const { return m_scenario; }
    ArchitectureKind architecture() const { return m_architecture; }
    Adaptation adapted() const;
    /// Whether the result differs from that of reset().
    bool isChanged() const;

    ScenarioRequest withArchitecture(ArchitectureKind kind) const;
    /// Takes over what differs between `shown`, which is scenario() or an adaptation of it, and
    /// `edited`. These values win from now on; earlier ones yield if the result would be invalid.
    ScenarioRequest withEdit(const Scenario& shown, const Scenario& edited) const;
    /// Without edits, under the origin's architecture.
    ScenarioRequest reset() const;

    std::string toText() const;
    /// Throws ScenarioError.
    static ScenarioRequest fromText(std::string_view text);

    bool operator==(const ScenarioRequest&) const = default;

private:
    void forgetRedundantEdits();

    Scenario m_origin, m_scenario;
    ArchitectureKind m_architecture;
    PathSet m_kept; ///< values of the origin that must keep their meaning
    std::vector<std::string> m_edited; ///< newest first
    PathSet m_latest; ///< of the last edit under this architecture
};

} // namespace ringside
