// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/record/record.h"
#include "views/portable/moment/stage_words.h"

#include <QString>

#include <optional>
#include <vector>

namespace ringside {

/// What the coordinator has warned of in the run under way and what still holds. A warning comes
/// twice, as a line on standard output (soon, and also when the record cannot be written) and as a
/// note in the record (with its node and its time); both are one warning here.
class RunWarnings {
public:
    void clear() { m_held.clear(); }
    /// A line on standard output. `rounds`: complete rounds by then.
    void hear(const Remark& remark, const Crew& crew, Step rounds);
    /// Deaths, returns, freezes, lost messages and notes of kind Warning are added; one about a
    /// node that stands ends when it is resumed or steps again, or, where it is none of the
    /// workers, when a later round is complete.
    void takeRows(const RunBatch& batch, const Crew& crew);
    /// So many rounds are complete: ends a stopped node's warning that no note has explained.
    void takeProgress(Step rounds);
    /// Who has died, then the newest other one that still holds; empty = none.
    QString newest() const;

    /// That recording has stopped, which no run makes good; empty = it has not.
    QString lostRecord() const;

private:
    struct Held {
        QString sentence;
        Topic topic = Topic::Other;
        bool death = false; ///< holds until the worker is started anew, whatever comes after it
        Step rounds = 0; ///< complete when it was heard
        Rank node = noRank;
        std::optional<Time> noted; ///< cluster time of the note
    };
    Held& hold(const QString& sentence, Topic);
    void take(const ChangeEvent&, const Crew& crew);

    std::vector<Held> m_held; ///< oldest first
};

} // namespace ringside
