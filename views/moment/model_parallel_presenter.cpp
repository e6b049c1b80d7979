// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/moment/presenters.h"

namespace ringside {

const Presenter& modelParallelPresenter() {
    return genericAllreducePresenter();
}

} // namespace ringside
