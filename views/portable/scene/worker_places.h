// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/scene/scene.h"

namespace ringside {

/// The width of a card with a name and an icon.
double cardWidth(const StageScene&);
/// A card as wide as `cell`, or a dot where a name does not fit.
CardPlace cardIn(const StageScene&, const QRectF& cell);
/// Fills `room` with the cards of consecutive ranks, in rows that keep `group` ranks together. The
/// GPUs of a node share a frame.
void placeCardGrid(
    StageScene&, const Scenario&, const QRectF& room, Rank first, int count, int group);
/// One worker per row of `room`, with its card at the left and, where there are several, its rack.
/// Returns the room to the right of the cards.
QRectF placeWorkerRows(StageScene&, const Scenario&, const QRectF& room);

/// One worker per column, with its card at the top, above labelled bands. Messages of a ring travel
/// through the gaps between the columns.
class WorkerColumns {
public:
    /// `bands`: their relative heights. `ring`: the consecutive workers that form a ring.
    WorkerColumns(StageScene&, const Scenario&, const std::vector<double>& bands, int ring);

    QRectF band(int number) const { return m_bands[std::size_t(number)]; }
    QRectF cell(Rank, int band) const;
    void name(int band, const QStringList& alternatives, Lifetime = {}) const;
    /// Below the name, or beside it in a narrow scene.
    void detail(int band, const QString& text, Lifetime = {}) const;
    /// Draws the links of the rings through the middle of a band.
    void link(int band) const;
    /// A message from a ring's last worker leaves at the right and returns at the left.
    void send(std::size_t index, const MessageEvent&, Mark, double y, const QString& label) const;

private:
    QRectF labelBox(int band, int line) const;
    double gap() const { return 0.3 * m_bands.front().width() / m_workers; }

    StageScene& m_scene;
    int m_workers, m_ring;
    std::vector<QRectF> m_bands;
};

} // namespace ringside
