// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/page/page_form.h"

#include <QCoreApplication>

namespace ringside {

struct PlaygroundText {
    Q_DECLARE_TR_FUNCTIONS(Playground)
};

/// All text of the page, including that of the player and the lessons.
PagePhrases playgroundPhrases();

} // namespace ringside
