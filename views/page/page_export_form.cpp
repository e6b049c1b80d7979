// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/page/page_export_form.h"

#include "engine/words/error_text.h"
#include "views/page/page_writer.h"

#include <QFileDialog>
#include <QFileInfo>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTextCursor>

namespace ringside {

namespace {

constexpr int roundRole = Qt::UserRole, timeRole = Qt::UserRole + 1;

/// Returns an error message, or an empty string if the page was written or cancelled.
QString tryWritePage(const PageRequest& request, const std::string& path) {
    try {
        writePage(request, path);
    } catch (const PageStopped&) {
        return {};
    } catch (const std::exception& error) {
        return errorText(error);
    }
    return {};
}

} // namespace

PageExportForm::PageExportForm(
    WritingBox& box, QStringList runFiles, std::function<PageMoment()> position)
    : ExportForm(box)
    , m_position(std::move(position))
    , m_title(new QLineEdit(this))
    , m_note(new QPlainTextEdit(this))
    , m_secondRun(new QLineEdit(this))
    , m_bookmarks(new QListWidget(this))
    , m_preview(new MarkupView(this)) {
    m_preview->document()->setDocumentMargin(16);
    m_title->setPlaceholderText(tr("Default: architecture name"));
    m_note->setPlaceholderText(tr("Introduction shown above the player"));
    m_note->setTabChangesFocus(true);
    m_note->setFixedHeight(4 * m_note->fontMetrics().lineSpacing());
    QFormLayout* form = createLayout(m_preview);
    form->setRowWrapPolicy(QFormLayout::WrapAllRows);
    form->addRow(tr("&Title"), m_title);
    form->addRow(tr("&Note"), m_note);
    form->addRow(tr("Compare &with"), makeSecondRun());
    setRunFiles(std::move(runFiles));
    makeBookmarkList(form);
    setStatus(tr("Creates one HTML file that plays the run in any browser. For iPhones, put the "
                 "file on a website: the Files app cannot play it."));
    connect(m_title, &QLineEdit::textChanged, this, &PageExportForm::updatePreview);
    connect(m_note, &QPlainTextEdit::textChanged, this, &PageExportForm::updatePreview);
    const QAbstractItemModel* list = m_bookmarks->model();
    connect(list, &QAbstractItemModel::dataChanged, this, &PageExportForm::updatePreview);
    connect(list, &QAbstractItemModel::rowsMoved, this, &PageExportForm::updatePreview);
    connect(list, &QAbstractItemModel::rowsRemoved, this, &PageExportForm::updatePreview);
}

void PageExportForm::setRunFiles(QStringList runFiles) {
    m_runFiles = std::move(runFiles);
    QWidget* row = m_secondRun->parentWidget();
    for (QWidget* part : {row, findChild<QFormLayout*>()->labelForField(row)})
        part->setVisible(m_runFiles.size() == 1);
}

void PageExportForm::setPreview(const QString& title, const QImage& frame) {
    m_defaultTitle = title;
    m_frame = frame;
    updatePreview();
}

void PageExportForm::updatePreview() {
    const PageRequest page = request();
    QTextCharFormat heading, link;
    heading.setFontWeight(QFont::Bold);
    heading.setProperty(QTextFormat::FontPixelSize, 2 * fontInfo().pixelSize());
    link.setFontUnderline(true);
    m_preview->clear();
    QTextCursor cursor(m_preview->document());
    cursor.insertText(page.title.isEmpty() ? m_defaultTitle : page.title, heading);
    cursor.insertText(u'\n' + page.note + u'\n', QTextCharFormat());
    for (const PageMoment& bookmark : page.moments)
        cursor.insertText(bookmark.text + u'\n', link);
    if (!m_frame.isNull())
        cursor.insertImage(m_frame);
}

/// A second run on the same clock.
QWidget* PageExportForm::makeSecondRun() {
    auto* row = new QWidget(this);
    auto* choose = new QPushButton(tr("&Choose..."), row);
    auto* line = new QHBoxLayout(row);
    line->setContentsMargins(0, 0, 0, 0);
    line->addWidget(m_secondRun, 1);
    line->addWidget(choose);
    row->setFocusProxy(m_secondRun);
    m_secondRun->setPlaceholderText(tr("Optional second run, played in sync"));
    m_secondRun->setAccessibleName(m_secondRun->placeholderText());
    m_secondRun->setMinimumWidth(
        fontMetrics().horizontalAdvance(m_secondRun->placeholderText()) + 50);
    m_secondRun->setClearButtonEnabled(true);
    connect(choose, &QPushButton::clicked, this, &PageExportForm::chooseSecondRun);
    return row;
}

void PageExportForm::chooseSecondRun() {
    auto* dialog = new QFileDialog(this, tr("Choose a run"), QFileInfo(m_runFiles.front()).path(),
        tr("Run files (*.ringside)"));
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, m_secondRun, &QLineEdit::setText);
    dialog->open();
}

void PageExportForm::makeBookmarkList(QFormLayout* form) {
    auto* name = new QLabel(tr("Book&marks (shown as links on the page)"), this);
    auto* add = new QPushButton(tr("&Add current position"), this);
    auto* remove = new QPushButton(tr("&Remove"), this);
    name->setBuddy(m_bookmarks);
    m_bookmarks->setEditTriggers(
        QAbstractItemView::DoubleClicked | QAbstractItemView::EditKeyPressed);
    m_bookmarks->setDragDropMode(QAbstractItemView::InternalMove);
    m_bookmarks->setFixedHeight(5 * m_bookmarks->fontMetrics().lineSpacing());
    auto* row = new QHBoxLayout;
    row->setSpacing(6);
    row->addWidget(add);
    row->addWidget(remove);
    row->addStretch(1);
    form->addRow(name, m_bookmarks);
    form->addRow(row);
    connect(add, &QPushButton::clicked, this, &PageExportForm::addBookmark);
    connect(remove, &QPushButton::clicked, this, [this] { delete m_bookmarks->currentItem(); });
}

void PageExportForm::addBookmark() {
    const PageMoment moment = m_position();
    auto* item = new QListWidgetItem(moment.text, m_bookmarks);
    item->setData(roundRole, qlonglong(moment.round));
    item->setData(timeRole, moment.milliseconds);
    item->setFlags(item->flags() | Qt::ItemIsEditable);
    m_bookmarks->setCurrentItem(item);
    m_bookmarks->editItem(item);
}

PageRequest PageExportForm::request() const {
    PageRequest request;
    for (const QString& file : m_runFiles)
        request.runs.push_back(file.toStdString());
    if (const QString other = m_secondRun->text().trimmed();
        !other.isEmpty() && m_runFiles.size() == 1)
        request.runs.push_back(other.toStdString());
    request.title = m_title->text();
    request.note = m_note->toPlainText();
    for (int i = 0; i < m_bookmarks->count(); ++i) {
        const QListWidgetItem* item = m_bookmarks->item(i);
        request.moments.push_back(
            {item->data(roundRole).toLongLong(), item->data(timeRole).toDouble(), item->text()});
    }
    return request;
}

void PageExportForm::choosePath() {
    askForPath(tr("Save web page"), {tr("Web pages (*.html)")},
        QFileInfo(m_runFiles.front()).completeBaseName() + QStringLiteral(".html"));
}

void PageExportForm::write(const QString& path) {
    box().write(path,
        [wanted = request(), file = path.toStdString()](const WritingBox::GoesOn& goesOn) mutable {
            wanted.goesOn = goesOn;
            return tryWritePage(wanted, file);
        });
}

} // namespace ringside
