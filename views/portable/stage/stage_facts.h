// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/live_state.h"
#include "views/portable/moment/stage_frame.h"

namespace ringside {

/// The sentence about what a step moves, around one large number.
struct TrafficSentence {
    QString before; ///< "each worker sends"
    QString number; ///< "81.6 kB"
    QString after; ///< "per step, 1.50 × gradient size"
    bool toServer = false;
};
/// From the model's equation: payload is the same in every run of the scenario.
TrafficSentence trafficSentence(const Scenario&);

/// "each worker sends 81.6 kB per step".
QString trafficText(const TrafficSentence&);
/// Below the number alone: "per worker and step".
QString trafficCaption(const TrafficSentence&);

/// Plain facts for tool tips, one a line.
QString nodeFacts(Rank, const StageFrame&, const RoundSlice&, const SliceIndex&);
QString linkFacts(Link, const StageFrame&, const RoundSlice&, const SliceIndex&);
/// The same while the run is shown live.
QString nodeFacts(Rank, const StageFrame&, const LiveState&, int workers);
QString linkFacts(Link, const StageFrame&, int workers);

/// What a node does: "computing, 68 %, slow".
QString nodeInWords(const NodeFrame&);
QString cutText(const QString& one, const QString& other);
QString transitText(const QString& label, const QString& from, const QString& to);
/// The whole picture in words, for screen readers.
QString stageInWords(const StageFrame&, const Scenario&);

} // namespace ringside
