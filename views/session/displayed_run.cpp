// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/session/displayed_run.h"

#include "engine/scenario/scenario.h"
#include "engine/words/catalog_words.h"
#include "views/portable/moment/round_slice.h"
#include "views/portable/moment/run_store.h"
#include "views/session/session.h"

#include <cstddef>

namespace ringside {

std::size_t DisplayedRun::phase() const {
    return store ? store->phaseOf(step) : 0;
}

const Scenario& DisplayedRun::settings() const {
    return store ? store->phases()[phase()].scenario : scenario;
}

DisplayedRun displayedRun(const Session& session, const RoundSlice& slice, Time moment) {
    const RunStore& store = session.store();
    DisplayedRun run;
    run.scenario = session.showsScenario() ? store.scenario() : session.scenario();
    run.name = architectureName(run.scenario);
    if (!session.showsScenario())
        return run;
    run.store = &store;
    run.recordPath = session.recordPath();
    if (!session.isGrowing())
        run.file = run.recordPath;
    if (!store.rounds().empty()) {
        run.firstStep = store.rounds().front().step;
        run.lastStep = store.rounds().back().step;
    }
    if (!slice.empty()) {
        run.step = slice.round.step;
        run.moment = moment;
    }
    return run;
}

} // namespace ringside
