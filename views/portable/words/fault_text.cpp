// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/words/fault_text.h"

#include "engine/scenario/schema/settings.h"

#include <QCoreApplication>

namespace ringside {

QString faultText(const Fault& fault) {
    const QString sentence = QString::fromStdString(fault.sentence);
    if (fault.path.empty())
        return sentence;
    const Setting* const field = setting(fault.path);
    return QStringLiteral("%1: %2").arg(field
            ? QCoreApplication::translate("ScenarioField", field->label)
            : QString::fromStdString(fault.path),
        sentence);
}

} // namespace ringside
