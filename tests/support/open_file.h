// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/waiting.h"
#include "views/session/session.h"

namespace ringside {

/// Opens a file and waits until all of it has been read. The animation, the charts and the run's
/// last row all appear earlier, so none of them shows that reading is over.
inline void openAndWait(Session& session, const QString& path) {
    session.open(path);
    QTRY_VERIFY(!session.isGrowing());
}

} // namespace ringside
