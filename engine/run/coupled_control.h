// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/coupled_deaths.h"
#include "engine/run/live_control.h"

namespace ringside {

/// Control of a coupled run: the nodes are held at one moment until all know of a change. A run in
/// which nothing can happen any more ends as of its latest event.
class CoupledControl final : public LiveControl {
public:
    CoupledControl(const TrainingRun& run, CoupledDeaths& deaths)
        : LiveControl(run, deaths)
        , m_coupledDeaths(deaths)
        , m_leash(*run.nodes.leash()) { }

    ControlAnswer pause() override;
    ControlAnswer resume() override;
    ControlAnswer setPace(double) override;
    ControlAnswer set(const std::string& path, const std::string& value) override;
    void turn() override;
    std::optional<Time> stalledUntil(bool quiet) const override;

private:
    std::string atOnce(const std::string& action) override;
    ControlAnswer inject(const PlannedFault&, bool planned) override;
    using LiveControl::tellAll;
    void tellAll(const ChangeMessage&) override;
    void plan(const ChangeEvent&);
    bool hasOpenFault() const;
    bool isStalled() const;
    void watchStall(std::int64_t now);
    bool standsForEver() const;
    Remark standstillReason() const;

    CoupledDeaths& m_coupledDeaths;
    Leash& m_leash;
    Time m_latest; ///< moment of the latest command: a fault comes after the one before
    std::int64_t m_stillSince = 0; ///< ns; 0: something happens
    std::int64_t m_stalledSince = 0; ///< ns; 0: not stalled
    bool m_stalled = false; ///< for long enough that all rows have arrived
};

} // namespace ringside
