// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/figure/figure.h"
#include "views/portable/lesson/answer_data.h"

namespace ringside {

/// A lesson's chart for export, with the values that are on screen.
Figure answerFigure(
    const AnswerPicture& picture, ArchitectureKind kind, const QString& lessonTitle);

} // namespace ringside
