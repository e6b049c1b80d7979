// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/page/page_request.h"
#include "views/widgets/export_form.h"
#include "views/widgets/plain_texts.h"

#include <QImage>

class QLineEdit;
class QListWidget;
class QPlainTextEdit;

namespace ringside {

/// Exports a run as a web page with a title, a note and bookmarks.
class PageExportForm : public ExportForm {
    Q_OBJECT
public:
    /// The page shows `runFiles` side by side. `position` returns the playback position.
    PageExportForm(WritingBox& box, QStringList runFiles, std::function<PageMoment()> position);

    /// The texts and bookmarks stay.
    void setRunFiles(QStringList runFiles);
    PageRequest request() const;
    /// Sets the preview's default title and the image that represents the player.
    void setPreview(const QString& title, const QImage& frame);
    /// Bookmarks the playback position and starts editing its label.
    void addBookmark();
    void choosePath() override;
    void write(const QString& path) override;

private:
    void updatePreview();
    void makeBookmarkList(QFormLayout* form);
    QWidget* makeSecondRun();
    void chooseSecondRun();

    QStringList m_runFiles;
    std::function<PageMoment()> m_position;
    QLineEdit* m_title;
    QPlainTextEdit* m_note;
    QLineEdit* m_secondRun; ///< file of a second run; empty = none
    QListWidget* m_bookmarks;
    MarkupView* m_preview;
    QString m_defaultTitle;
    QImage m_frame;
};

} // namespace ringside
