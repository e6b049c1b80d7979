// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/lesson/answer_data.h"

#include <QFont>
#include <QPainter>
#include <QRectF>
#include <QString>

#include <cstdint>
#include <vector>

namespace ringside {

/// Where a value of a lesson's chart comes from. Each source has its own mark.
enum class ValueSource : std::uint8_t { Simulation, Answer, Run };

struct ChartKeyEntry {
    ValueSource source;
    QString text;
};
/// One entry per source whose values the picture shows.
std::vector<ChartKeyEntry> chartKey(const AnswerPicture&);

/// A hollow square, a hollow diamond or a filled square; on a bar chart, a small bar.
void paintValueMark(QPainter&, const AnswerPicture&, ValueSource, const QRectF& box, double line);

/// The title, as small as it must be to stay whole, and the remark and the key beside or below it.
void paintChartHead(QPainter&, const QRectF& area, const QFont&, const AnswerPicture&);

} // namespace ringside
