// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/stage_frame.h"
#include "views/portable/stage/stage_layout.h"

namespace ringside {

class FrameAnnotator;

/// One entry of the animation's key, for the GUI and for web pages.
struct KeyEntry {
    Symbol symbol;
    QString text;
};

/// In pixels at scale 1.
inline constexpr double keyRowHeight = 18, keySymbolHeight = 15.5;

/// Computing, sending and waiting.
std::vector<KeyEntry> stateKey();
KeyEntry keyEntry(Activity);
KeyEntry keyEntry(Contribution);
KeyEntry cutLinkEntry();

/// The three states, and the symbols that this scenario shows on cards of this style. Entries with
/// an `absent` text are left out.
std::vector<KeyEntry> stageKey(const Scenario&, CardStyle, const QStringList& absent = {});
std::vector<KeyEntry> sceneKey(const StageScene&, const QStringList& absent = {});
std::vector<KeyEntry> stageKey(const Scenario&, const StageLayout&, const QStringList& absent = {});
/// The texts of the entries that a step never draws. `scene` is that of the step, or null.
QStringList absentFromStep(
    const RoundSlice&, const SliceIndex&, const FrameAnnotator&, const StageScene* scene);
/// The scale of the sectors' shades, for StageLayout::sumScale.
KeyEntry sumScaleEntry(int workers);
/// What only some moments show: nodes that are finished, frozen or dead, and cut links.
std::vector<KeyEntry> transientKey(const StageFrame&);

/// How many rows the entries need in `width` pixels at scale 1, estimated without a font.
int keyRows(const std::vector<KeyEntry>&, double width);

/// An all-to-all exchange of many workers follows the gradient or the chunk of this one, and fades
/// the others. Otherwise noRank.
Rank followedWorker(const Scenario&);
KeyEntry fadedMessageEntry();

} // namespace ringside
