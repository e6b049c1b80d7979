// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/code/source_view.h"

#include "engine/base/shown_text.h"
#include "engine/scenario/code/python_code.h"

#include <QFontDatabase>
#include <QPainter>
#include <QScrollBar>
#include <QTextBlock>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

/// Invisible characters that reorder or break lines could hide code from its reader.
QString visibleSource(const std::string& source) {
    QString text = QString::fromStdString(shownText(withUnixLineEnds(source)));
    for (QChar& character : text)
        if (character.category() == QChar::Other_Format
            || character.category() == QChar::Separator_Line
            || character.category() == QChar::Separator_Paragraph)
            character = QChar::ReplacementCharacter;
    return text;
}

} // namespace

QString rankListText(const std::vector<Rank>& ranks) {
    QStringList runs;
    for (std::size_t first = 0, last = 0; first < ranks.size(); first = ++last) {
        while (last + 1 < ranks.size() && ranks[last + 1] == ranks[last] + 1)
            ++last;
        runs << (last == first ? QString::number(ranks[first])
                               : QString::fromUtf8("%1–%2").arg(ranks[first]).arg(ranks[last]));
    }
    return u'W' + runs.join(u',');
}

SourceView::SourceView(QWidget* parent)
    : QPlainTextEdit(parent)
    , m_margin(new QWidget(this)) {
    setReadOnly(true);
    setFrameShape(QFrame::NoFrame);
    setAccessibleName(tr("Python source"));
    setScale(1);
    m_margin->installEventFilter(this);
    connect(this, &QPlainTextEdit::updateRequest, m_margin, qOverload<>(&QWidget::update));
}

void SourceView::setCode(const PythonCode& code, int workers) {
    m_workers = workers;
    if (std::exchange(m_source, code.source) != code.source) {
        const int position = verticalScrollBar()->value();
        setPlainText(visibleSource(code.source));
        verticalScrollBar()->setValue(position);
    }
    m_marks.clear();
    highlightLines();
    arrangeMargin();
}

void SourceView::setScale(double scale) {
    QFont fixed = QFontDatabase::systemFont(QFontDatabase::FixedFont);
    fixed.setStyleHint(QFont::Monospace);
    fixed.setPixelSize(qRound(12 * scale));
    setFont(fixed);
    setTabStopDistance(4 * fontMetrics().horizontalAdvance(u' '));
    arrangeMargin();
}

void SourceView::setTheme(const Theme& theme) {
    m_theme = theme;
    highlightLines();
}

void SourceView::setMarks(const Marks& marks, bool isError) {
    if (marks == m_marks && isError == m_isError)
        return;
    m_marks = marks;
    m_isError = isError;
    highlightLines();
    revealMarks();
}

void SourceView::highlightLines() {
    decltype(extraSelections()) selections;
    QStringList places;
    for (const auto& [line, ranks] : m_marks) {
        const QTextBlock block = document()->findBlockByNumber(line - 1);
        if (!block.isValid())
            continue;
        auto& selection = selections.emplace_back();
        selection.cursor = QTextCursor(block);
        selection.cursor.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
        selection.format.setBackground(
            m_theme.soft(m_isError ? m_theme.culprit : m_theme.ink, 0.2));
        places << tr("%1 on line %2").arg(rankListText(ranks)).arg(line);
    }
    setExtraSelections(selections);
    setAccessibleDescription(places.join(QStringLiteral("; ")));
    m_margin->update();
}

void SourceView::revealMarks() {
    const int first = firstVisibleBlock().blockNumber() + 1;
    const int last = cursorForPosition(viewport()->rect().bottomLeft()).blockNumber();
    const auto visible = m_marks.lower_bound(first);
    if (m_marks.empty() || (visible != m_marks.end() && visible->first <= last))
        return;
    if (const QTextBlock block = document()->findBlockByNumber(m_marks.begin()->first - 1);
        block.isValid()) {
        setTextCursor(QTextCursor(block));
        centerCursor();
    }
}

void SourceView::arrangeMargin() {
    const auto digits = static_cast<int>(QString::number(blockCount()).size());
    const int markColumns = m_workers == 0 ? 0 : m_workers <= 4 ? 7 : 10;
    const int width = fontMetrics().horizontalAdvance(u'0') * (digits + 2 + markColumns);
    setViewportMargins(width, 0, 0, 0);
    m_margin->setGeometry(
        contentsRect().left(), contentsRect().top(), width, contentsRect().height());
}

void SourceView::resizeEvent(QResizeEvent* event) {
    QPlainTextEdit::resizeEvent(event);
    arrangeMargin();
}

bool SourceView::eventFilter(QObject* watched, QEvent* event) {
    if (watched != m_margin || event->type() != QEvent::Paint)
        return QPlainTextEdit::eventFilter(watched, event);
    paintMargin();
    return true;
}

void SourceView::paintMargin() {
    QPainter painter(m_margin);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setFont(font());
    const int column = fontMetrics().horizontalAdvance(u'0');
    const int room = m_margin->width() - column * (int(QString::number(blockCount()).size()) + 2);
    for (QTextBlock block = firstVisibleBlock(); block.isValid(); block = block.next()) {
        const QRectF row(0, blockBoundingGeometry(block).translated(contentOffset()).top(),
            m_margin->width() - column, fontMetrics().height());
        if (row.top() > m_margin->height())
            break;
        painter.setPen(m_theme.secondary);
        painter.drawText(
            row, Qt::AlignRight | Qt::AlignVCenter, QString::number(block.blockNumber() + 1));
        const auto mark = m_marks.find(block.blockNumber() + 1);
        if (mark == m_marks.end())
            continue;
        const QString text
            = fontMetrics().elidedText(rankListText(mark->second), Qt::ElideRight, room - 4);
        const int width = fontMetrics().horizontalAdvance(text) + 6;
        const QRectF pill(room - width + 2, row.top(), width, row.height());
        painter.setPen(Qt::NoPen);
        painter.setBrush(m_theme.legible(m_isError ? m_theme.culprit : m_theme.text, 4.5));
        painter.drawRoundedRect(pill, 3, 3);
        painter.setPen(m_theme.panel);
        painter.drawText(pill, Qt::AlignCenter, text);
    }
}

} // namespace ringside
