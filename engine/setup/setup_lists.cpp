// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/setup/setup_lists.h"

#include "engine/scenario/cluster/allreduce_table.h"
#include "engine/setup/architecture_options.h"

#include <algorithm>

namespace ringside {

std::vector<Choice> listChoices(
    SetupList list, const ScenarioRequest& request, const Scenario& shown) {
    switch (list) {
    case SetupList::Training:
        return trainingChoices(request);
    case SetupList::Network: // measured allreduce times replace the network
        return usesAllreduceTable(shown) ? std::vector<Choice>() : networkChoices(shown);
    case SetupList::Stragglers:
        return stragglerChoices(request.scenario());
    case SetupList::Option:
    case SetupList::SecondOption:
        break;
    }
    const std::vector<ArchitectureOption> options = mainOptions(shown);
    const std::size_t index = list == SetupList::Option ? 0 : 1;
    return index < options.size() ? options[index].choices : std::vector<Choice>();
}

ScenarioRequest withListChoice(
    SetupList list, const ScenarioRequest& request, const Scenario& shown, const Choice& choice) {
    // The network belongs to the user's scenario, whose links an architecture may have replaced.
    const Scenario& before = list == SetupList::Network ? request.scenario() : shown;
    Scenario changed = before;
    choice.apply(changed);
    return changed == before && list != SetupList::Network ? request
                                                           : request.withEdit(before, changed);
}

std::optional<double> typedValue(const QString& text, Unit unit, std::optional<double> shown) {
    const auto isLetter = [](QChar character) { // with µ, but without spaces and the minus sign
        return character.unicode() >= u'A' && character.unicode() < 0x2000 && !character.isSpace();
    };
    if (!shown || unit == Unit::None || std::any_of(text.begin(), text.end(), isLetter))
        return valueOf(text, unit);
    const QString before = unitText(*shown, unit);
    return valueOf(
        text + before.mid(std::find_if(before.begin(), before.end(), isLetter) - before.begin()),
        unit);
}

} // namespace ringside
