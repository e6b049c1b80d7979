// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/adaptation/adaptation.h"

#include <QStringList>

namespace ringside {

/// The model, the global batch, and every other setting that matters and that neither has its
/// default nor a list in the setup bar: "Model 196-64-10", "2 racks, 10 Mbit/s between them".
/// `besideLists` leaves out what the lists of models, training and networks show.
QStringList setupFacts(const Scenario& scenario, bool besideLists = false);

/// One sentence per reason, after the names of the settings that it changed.
QStringList adjustmentTexts(const Adaptation& adaptation);
/// The purposes that the result does not serve.
QStringList adaptationNoteTexts(const Adaptation& adaptation);
/// A note in a few words.
QString briefNoteText(AdaptationReason note);
/// The note, if any, because of which the setup bar does not offer this worker count.
std::optional<AdaptationReason> defeatingNote(const Adaptation& adaptation);

} // namespace ringside
