// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/theme/theme.h"

#include <QStyledItemDelegate>

namespace ringside {

struct LibraryEntry;
struct RunSeries;

/// Draws a run of the library: at the left its learning curve in the architecture's hue, with a
/// mark for how it ended; at the right title, set-up, outcome, date and tags. A series shows its
/// epoch times by worker count instead.
class LibraryCard : public QStyledItemDelegate {
    Q_OBJECT
public:
    using QStyledItemDelegate::QStyledItemDelegate;
    void setTheme(const Theme& theme) { m_theme = theme; }
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
        const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

signals:
    /// The line that expands or collapses a series was clicked.
    void toggleRequested(const QModelIndex& index);

protected:
    bool editorEvent(QEvent* event, QAbstractItemModel* model, const QStyleOptionViewItem& option,
        const QModelIndex& index) override;

private:
    void paintSeriesThumbnail(QPainter& painter, const QRectF& box, const RunSeries& series) const;
    void paintSeriesText(
        QPainter& painter, const QRect& box, const RunSeries& series, bool expanded) const;
    void paintTitle(
        QPainter& painter, const QRect& box, const QString& title, const QString& when) const;
    void paintThumbnail(QPainter& painter, const QRectF& box, const LibraryEntry& entry) const;
    void paintWords(QPainter& painter, const QRect& box, const LibraryEntry& entry) const;
    void paintTags(QPainter& painter, QRect box, const LibraryEntry& entry) const;

    Theme m_theme = Theme::light();
};

} // namespace ringside
