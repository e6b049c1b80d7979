// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/calculation_line.h"

#include "engine/prediction/calculation.h"
#include "engine/words/catalog_words.h"
#include "views/widgets/screen_reader.h"

#include <QKeyEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>

namespace ringside {

namespace {

NodeState stateOfPart(TimePart part) {
    if (part == TimePart::Compute)
        return NodeState::Compute;
    if (part == TimePart::Update)
        return NodeState::Update;
    return part == TimePart::Sending || part == TimePart::Network ? NodeState::Send
                                                                  : NodeState::Wait;
}

} // namespace

CalculationLine::CalculationLine(QWidget* parent)
    : QWidget(parent) {
    PaintedAccessible::install(this,
        {QAccessible::Document, [this] {
             const int active = activeTerm();
             const Piece term = active < 0 ? Piece() : m_pieces[static_cast<std::size_t>(active)];
             return QStringList{term.text, term.meaning, text()}.join(u'\n').trimmed();
         }});
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setFocusPolicy(Qt::StrongFocus);
    setMouseTracking(true);
    setProperty("ownsArrows", true);
    setAccessibleName(tr("Calculation"));
}

void CalculationLine::setCalculation(const Calculation& calculation, const QString& remark) {
    std::vector<Piece> pieces;
    for (const CalculationPiece& piece : calculation.pieces) {
        QStringList meanings;
        for (const std::string& meaning : piece.meanings)
            meanings << capital(theoryText(meaning));
        pieces.push_back({QString::fromStdString(piece.text), meanings.join(u'\n'), piece.isTerm,
            false, piece.part});
    }
    for (const QString& word : remark.split(u' ', Qt::SkipEmptyParts))
        pieces.push_back({.text = u' ' + word, .isRemark = true});
    if (std::ranges::equal(pieces, m_pieces, {}, &Piece::text, &Piece::text))
        return;
    m_pieces = std::move(pieces);
    m_hovered = -1;
    m_focused = termBeside(-1, 1);
    arrange();
    announce();
}

void CalculationLine::setTheme(const Theme& theme) {
    m_theme = theme;
    update();
}

QString CalculationLine::text() const {
    QString all;
    for (const Piece& piece : m_pieces)
        all += piece.text;
    return all.trimmed();
}

QFont CalculationLine::fontOf(const Piece& piece) const {
    QFont result = font();
    result.setPixelSize(fontInfo().pixelSize() * (piece.isRemark ? 13 : 16) / 13);
    return result;
}

/// Lines break between pieces.
void CalculationLine::arrange() {
    const double lineHeight = QFontMetricsF(fontOf({})).height() + 6;
    constexpr double margin = 3, beforeRemark = 10;
    QPointF at(margin, 0);
    bool inRemark = false;
    for (Piece& piece : m_pieces) {
        at.rx() += piece.isRemark && !inRemark && at.x() > margin ? beforeRemark : 0;
        inRemark = piece.isRemark;
        const double advance = QFontMetricsF(fontOf(piece)).horizontalAdvance(piece.text);
        if (at.x() > margin && at.x() + advance > width() - margin)
            at = {margin, at.y() + lineHeight};
        piece.place = {at, QSizeF(advance, lineHeight)};
        at.rx() += advance;
    }
    updateGeometry();
    update();
}

QSize CalculationLine::sizeHint() const {
    return {240, m_pieces.empty() ? 0 : qCeil(m_pieces.back().place.bottom())};
}

int CalculationLine::termAt(const QPointF& point) const {
    const auto found = std::ranges::find_if(
        m_pieces, [&](const Piece& piece) { return piece.isTerm && piece.place.contains(point); });
    return found == m_pieces.end() ? -1 : static_cast<int>(found - m_pieces.begin());
}

int CalculationLine::termBeside(int index, int direction) const {
    for (int next = index + direction; next >= 0 && next < std::ssize(m_pieces); next += direction)
        if (m_pieces[static_cast<std::size_t>(next)].isTerm)
            return next;
    return index;
}

int CalculationLine::activeTerm() const {
    return !isVisible() ? -1 : m_hovered >= 0 ? m_hovered : hasFocus() ? m_focused : -1;
}

void CalculationLine::announce() {
    const int active = activeTerm();
    const Piece term = active < 0 ? Piece() : m_pieces[static_cast<std::size_t>(active)];

    emit partChosen(term.part);
    update();
}

bool CalculationLine::event(QEvent* event) {
    const QEvent::Type type = event->type();
    if (type == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        const int term = termAt(help->pos());
        QToolTip::showText(help->globalPos(),
            term < 0 ? QString() : m_pieces[static_cast<std::size_t>(term)].meaning, this);
        return true;
    }
    const int before = m_hovered;
    if (type == QEvent::MouseMove || type == QEvent::MouseButtonPress)
        m_hovered = termAt(static_cast<QMouseEvent*>(event)->position());
    else if (type == QEvent::Leave || type == QEvent::Hide)
        m_hovered = -1;
    if (type == QEvent::MouseButtonPress && m_hovered >= 0)
        m_focused = m_hovered;
    if (type == QEvent::Resize || type == QEvent::FontChange)
        arrange();
    if (m_hovered != before || type == QEvent::FocusIn || type == QEvent::FocusOut
        || type == QEvent::Hide)
        announce();
    return QWidget::event(event);
}

void CalculationLine::keyPressEvent(QKeyEvent* event) {
    if (event->key() != Qt::Key_Left && event->key() != Qt::Key_Right)
        return QWidget::keyPressEvent(event);
    m_hovered = -1;
    m_focused = termBeside(m_focused, event->key() == Qt::Key_Left ? -1 : 1);
    announce();
    if (m_focused >= 0) {
        const Piece& term = m_pieces[static_cast<std::size_t>(m_focused)];
        speak(this, term.text + u'\n' + term.meaning);
    }
}

void CalculationLine::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const double baseline = QFontMetricsF(fontOf({})).ascent() + 1;
    for (int index = 0; const Piece& piece : m_pieces) {
        if (index++ == activeTerm()) {
            painter.setPen(QPen(m_theme.text, 1));
            painter.setBrush(m_theme.soft(m_theme.text, 0.1));
            painter.drawRoundedRect(piece.place.adjusted(-2, 0.5, 2, -0.5), 3, 3);
        }
        if (piece.part != TimePart::None)
            painter.fillRect(
                QRectF(piece.place.left(), piece.place.bottom() - 5, piece.place.width(), 3),
                m_theme.fill(stateOfPart(piece.part)));
        painter.setFont(fontOf(piece));
        painter.setPen(piece.isRemark ? m_theme.secondary : m_theme.text);
        painter.drawText(piece.place.topLeft() + QPointF(0, baseline), piece.text);
    }
}

} // namespace ringside
