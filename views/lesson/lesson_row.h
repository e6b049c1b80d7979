// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/lesson/lesson_summary.h"
#include "views/lesson/lesson_thumbnail.h"

#include <QListWidgetItem>
#include <QStyledItemDelegate>

namespace ringside {

/// A lesson in the list. Items of other types are chapter headings.
struct LessonRow : QListWidgetItem {
    explicit LessonRow(const LessonSource& lesson)
        : QListWidgetItem(nullptr, UserType)
        , source(lesson) { }
    static LessonRow* from(QListWidgetItem* item) {
        return item && item->type() == UserType ? static_cast<LessonRow*>(item) : nullptr;
    }
    /// "7 min", or empty while it is unknown.
    QString durationText() const;

    LessonSource source;
    LessonSummary summary;
    LessonThumbnail thumbnail;
    QString progress; ///< empty for a new lesson
    bool done = false;
};

/// Paints the lessons and chapter headings of a list.
class LessonRowDelegate : public QStyledItemDelegate {
public:
    /// `theme` must outlive the delegate.
    LessonRowDelegate(QListWidget* list, const Theme& theme);
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
        const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

private:
    void paintLesson(
        QPainter& painter, const QStyleOptionViewItem& option, const LessonRow& row) const;

    QListWidget* m_list;
    const Theme& m_theme;
};

} // namespace ringside
