// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"

#include <functional>

namespace ringside {

/// An entry that a page adds to the Data tab of the export dialog.
struct ExportItem {
    QString title, fileName;
    QStringList filters;
    std::function<QString(const QString& path)> save; ///< returns an error message, or nothing
    FigureTable table; ///< the preview
};

} // namespace ringside
