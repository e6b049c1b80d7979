// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/stage_words.h"

#include "engine/words/catalog_words.h"
#include "views/portable/moment/presenter.h"

namespace ringside {

QString longName(const NodeFrame& node, int workers) {
    return onMachine(capital(longName(node.rank, workers)), node.machine);
}

QString activityWord(Activity activity) {
    const std::array<QString, activityCount> words{StageText::tr("computing"),
        StageText::tr("sending"), StageText::tr("waiting"), StageText::tr("finished"),
        StageText::tr("frozen"), StageText::tr("dead"), StageText::tr("ready"),
        StageText::tr("receiving")};
    return words[std::size_t(activity)];
}

QString contributionWord(Contribution contribution) {
    const std::array<QString, contributionCount> words{StageText::tr("not yet"),
        StageText::tr("fresh"), StageText::tr("1 round stale"), StageText::tr("skipped")};
    return words[std::size_t(contribution)];
}

QString messageLabel(const MessageEvent& message, const SliceIndex& index) {
    return index.presenter->label(message, index);
}

} // namespace ringside
