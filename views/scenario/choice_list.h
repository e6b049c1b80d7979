// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/setup/choices.h"

#include <QComboBox>

namespace ringside {

/// Appends the choices, with their sources as tool tips.
inline void addChoices(QComboBox* list, const std::vector<Choice>& choices) {
    for (const Choice& choice : choices) {
        list->addItem(choice.text);
        list->setItemData(
            list->count() - 1, QString(choice.source).replace(". ", ".\n"), Qt::ToolTipRole);
    }
}

} // namespace ringside
