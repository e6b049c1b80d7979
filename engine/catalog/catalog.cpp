// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/catalog/catalog.h"

namespace ringside {

namespace {
std::string freezeSentence(const ArchitectureSettings& settings) {
    const std::string wait = "If a worker is frozen, the others wait for it";
    const Family family = familyOf(settings.kind);
    if (family == Family::AsyncServer && !settings.stalenessBound)
        return "If a worker is frozen, the others continue.";
    if (family == Family::AsyncServer)
        return "If a worker is frozen, the others continue until they are "
            + std::to_string(*settings.stalenessBound) + " steps ahead of it, and then wait.";
    if (family == Family::Gossip)
        return wait + ", starting with its neighbours.";
    if (family == Family::LocalSgd)
        return wait + " at the next weight averaging.";
    if (family == Family::Eager)
        return wait
            + ". The allreduce needs every worker to forward data, even a worker that contributes "
              "no gradient.";
    return wait + '.';
}
} // namespace

LossPolicy lossPolicy(const ArchitectureSettings& settings) {
    const bool goesOn = settings.onDeath == OnDeath::Continue;
    return {goesOn ? "If a worker dies during training, the others continue without it."
                   : "If a worker dies, the run stops.",
        freezeSentence(settings)};
}

} // namespace ringside
