// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/lesson/answer_picture.h"

#include <QVariantAnimation>
#include <QWidget>

namespace ringside {

/// The chart of a question, on which it can be answered: a letter clicked, a curve drawn by mouse
/// or with the arrow keys.
class AnswerChart : public QWidget {
    Q_OBJECT
public:
    explicit AnswerChart(QWidget* parent = nullptr);

    void setTheme(const Theme& theme, ArchitectureKind kind);
    void setPicture(AnswerPicture picture);
    const AnswerPicture& picture() const { return m_picture; }
    ArchitectureKind kind() const { return m_kind; }
    void setOwn(std::size_t column, double value);
    void setResult(std::size_t column, double value);
    void setLocked(bool locked);
    /// Whether every column to draw has a value.
    bool isComplete() const;
    /// The results fall to their places.
    void land();
    /// Everything simply stands there.
    void setReducedMotion(bool reduced) { m_still = reduced; }

signals:
    void drawn();
    void optionClicked(int option);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;
    void focusOutEvent(QFocusEvent* event) override;

private:
    AnswerPainter painter() const;
    void drawAt(const QPointF& position);
    void draw(double value);
    void showColumn();

    AnswerPicture m_picture;
    ArchitectureKind m_kind = ArchitectureKind::Ring;
    std::size_t m_column = 0; ///< the one that the arrow keys move
    bool m_locked = false;
    bool m_still = false;
    QVariantAnimation m_fall;
};

} // namespace ringside
