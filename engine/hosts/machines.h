// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/run/supervision.h"
#include "engine/scenario/scenario.h"

#include <filesystem>
#include <functional>
#include <memory>

namespace ringside {

/// Why this scenario cannot run over so many machines as yet; empty: it can.
std::vector<Fault> faultsOverMachines(const Scenario&, int machines);

struct MachinesSetup {
    int machines = 0; ///< that are awaited; 0: there is no run, they only come together
    int nodes = 0;
    std::string version; ///< of Ringside
    std::string code; ///< that machines show
    /// Who starts the machines' parts: ssh on each of these, or this command; none: people do.
    std::vector<std::string> hosts;
    std::string launch;
    /// A line for people: how to join, who has come.
    std::function<void(const std::string&)> tell;
    DataSettings data = {}; ///< machines that lack its files get them
    /// The same for programs, as JSON; may be empty: {"join": {"addresses", "port", "code"}},
    /// {"machines": [...]}, {"measuring": {"done", "total"}}, {"refused": introduction,
    /// "coordinator": introduction}.
    std::function<void(const std::string&)> show = {};
    int port = 0; ///< this one, also when it is free only in a moment; 0: the first that is free
    bool keeps = false; ///< they wait for the next run, at the same port with the same code
    bool native = false; ///< without emulation: nodes speak to each other over the network itself
    bool encrypted = true; ///< then; this machine and the others always do
    bool measuresAgain = false; ///< the links, also if the machines still have the last results
};

/// The nodes of a run on other machines, each with an agent that starts and watches them there.
/// Everything goes through one port of the coordinator, encrypted.
class Machines final : public Supervision {
public:
    /// Opens the door. `directory`: of the coordinator's sockets, which are bound. Throws Error.
    Machines(const std::filesystem::path& directory, MachinesSetup);
    /// The run is over for all machines.
    ~Machines() override;

    int port() const;
    /// They are not wanted again, whatever they have been told.
    void dismiss();

    /// Throws Error when a machine cannot reach another one, though the run's nodes must.
    bool isReady() const override;
    std::vector<MachineRow> machines() const override;
    std::vector<MachineLinkRow> links() const override;
    bool linksWereKept() const override;
    int cores() const override;
    void spawn(Rank, const ChildCommand&) override;
    int descriptor() const override;
    /// With a machine its nodes are lost.
    std::vector<ChildExit> collect() override;
    void stop() override;
    /// And compares the clocks once more.
    std::vector<ChildExit> stopAndWait() override;
    int alive() const override;
    bool isAlive(Rank) const override;
    bool signal(Rank, int signalNumber) override;
    char state(Rank) const override;

private:
    class Office;
    std::unique_ptr<Office> m_office;
};

} // namespace ringside
