// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QLabel>
#include <QString>

class QWidget;

namespace ringside {

/// A label that shows `text` as it is (names in it may come from files, so nothing is read as HTML)
/// in one of the style sheet's looks, such as "panelTitle" or "secondary".
QLabel* plainLabel(const QString& text, const char* look, QWidget* parent);
/// The same, with as many lines as it needs.
QLabel* wrappedLabel(const QString& text, const char* look, QWidget* parent);

/// One line that gives way: where it has no room it ends in an ellipsis after a whole word, or is
/// left out when not even one has room, and its tool tip has the rest. Text is shown as it is.
/// `look`: one of the style sheet's, as of plainLabel().
class ElidedLabel : public QLabel {
    Q_OBJECT
public:
    explicit ElidedLabel(const char* look, QWidget* parent = nullptr);
    QSize minimumSizeHint() const override;
    /// Makes the text a list, whose last items give way first. That does not count as cut.
    void setItemSeparator(const QString& separator) { m_itemSeparator = separator; }
    bool isCut() const;
    QString shownText() const;

protected:
    void paintEvent(QPaintEvent* event) override;
    bool event(QEvent* event) override;

private:
    QString fittingItems() const;

    QString m_itemSeparator;
};

} // namespace ringside
