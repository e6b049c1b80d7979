// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/run_kind.h"
#include "engine/scenario/schema/scenario_json.h"

#include <QString>

#include <string>

namespace ringside {

/// Words of the engine's catalog in the language of the window. The engine knows no translations;
/// a text without one stays as the engine has it.
/// "Ring allreduce".
QString architectureName(ArchitectureKind);
/// The name as it stands within a sentence: English begins it with a small letter.
QString architectureNameInSentence(ArchitectureKind);
QString nameInSentence(const QString& name);
/// For labels at the ends of lines: "ring".
QString architectureShortName(ArchitectureKind);
/// What a scenario runs: its Python file, or else its architecture.
QString architectureName(const Scenario&);
QString architectureNameInSentence(const Scenario&);
QString architectureShortName(const Scenario&);
/// One sentence.
QString architectureSummary(ArchitectureKind);
/// "GPipe", "interleaved".
QString scheduleName(PipelineSchedule);
/// "measured", "emulated", "simulated".
QString runKindText(RunKind);
/// Title of a built-in scenario.
QString titleText(const BuiltInScenario&);
/// Notes of a scenario; those of the built-in ones are translated.
QString notesText(const Scenario&);

/// The words as they begin a line: with a capital.
QString capital(QString words);
/// For lists, with the names that courses use: "Fully sharded (FSDP, ZeRO)".
QString architectureListName(ArchitectureKind);

/// What a model says about a term or about its limits, in the reader's language. The engine knows
/// no translations; a text without one stays as the engine has it.
QString theoryText(const std::string& english);

} // namespace ringside
