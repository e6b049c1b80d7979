// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/moment/stage_words.h"

#include <QCoreApplication>

#include <array>

namespace ringside {

namespace {

/// Display labels, in the order of WaitCause.
constexpr std::array<const char*, waitCauseCount> collectedCauses{
    QT_TRANSLATE_NOOP("WaitCause", "straggler"), QT_TRANSLATE_NOOP("WaitCause", "link"),
    QT_TRANSLATE_NOOP("WaitCause", "server queue"), QT_TRANSLATE_NOOP("WaitCause", "barrier"),
    QT_TRANSLATE_NOOP("WaitCause", "pipeline bubble"),
    QT_TRANSLATE_NOOP("WaitCause", "gradient computation"),
    QT_TRANSLATE_NOOP("WaitCause", "unexplained")};
static_assert(collectedCauses.back() != nullptr, "every cause needs a label");

} // namespace

QString causeWord(WaitCause cause) {
    return QCoreApplication::translate(
        "WaitCause", collectedCauses[static_cast<std::size_t>(cause)]);
}

} // namespace ringside
