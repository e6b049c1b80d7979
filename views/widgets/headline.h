// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/answer/setup_answer.h"
#include "views/widgets/baseline_button.h"

#include <QColor>
#include <QString>
#include <QTimer>
#include <QWidget>

#include <functional>

class QTextLayout;

namespace ringside {

/// The name of a setup in an answer's headline.
struct HeadlineName {
    int start, length;
    SetupColour colour;
};
std::vector<HeadlineName> namesInHeadline(const SetupAnswer&);
QString withoutBreaksBeforeUnits(QString text);

/// A result in large type with a sentence below it, or else only a sentence, in the largest font at
/// which it fits. It has the height of two lines, and grows rather than cut a longer text.
class Headline : public QWidget {
    Q_OBJECT
    Q_PROPERTY(QString text READ text WRITE setText)
public:
    explicit Headline(QWidget* parent = nullptr);

    /// The result and the sentence.
    QString text() const { return m_text; }
    void setText(const QString& text) { setAnswer({.cause = text}); }
    /// Below the cause stand the price, which can be clicked, and the note. With
    /// `offersBaselines`, the baseline's name can be clicked too. A brief answer leaves out the
    /// details, and when the technique wins.
    void setAnswer(const SetupAnswer& answer, bool offersBaselines = false, bool isBrief = false);
    /// What a brief answer leaves out, which is spoken but not shown.
    QString omitted() const { return m_omitted; }
    BaselineButton* baselines() const { return m_baselines; }
    /// Tab leads over its buttons to `next`.
    void continueTabOrder(QWidget* next);
    /// The result has twice the size of the widget's font, and keeps clear of the top right corner.
    void setLarge(bool large, int cornerWidth = 0);
    /// The pixel size of a result that fits on one line; 0 derives it from the font.
    void setLargestSize(int pixels);
    /// While its numbers keep changing, only a new wording is spoken.
    void setLive(bool live);
    /// What a screen reader says after the text; it is computed when it is needed.
    void setDetails(std::function<QString()> details) { m_details = std::move(details); }
    /// Keeps a line each for the price and the cause. If `isFixed`, a longer cause is elided.
    void reserveHeight(bool isFixed = false);
    /// Gives the names in the result the colours of their curves.
    void setNameColours(std::function<QColor(const SetupColour&)>);
    /// Invalid for the palette's.
    void setColour(const QColor& colour);
    /// The font of the result, or of a sentence alone, at this width.
    QFont fontAt(int width) const;
    /// Whether the text fits into two lines at this width without the smallest font.
    bool fitsWell(int width) const;

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override { return sizeHint(); }

signals:
    void priceClicked();
    void offerAccepted(const ringside::WinOffer& offer);

protected:
    void paintEvent(QPaintEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;

private:
    class LinkButton;

    int rateButtonWidth() const;
    int priceHeight(int width) const;
    int belowHeight(int width) const;
    /// Returns the place of the offer, which follows the last line and is as high as a line.
    QRect layOutCause(QTextLayout&, int width) const;
    /// Returns its height together with the price, which it follows.
    int layOutNote(QTextLayout&, int width) const;
    int priceWidth(int width) const;
    void placeButtons();
    /// Returns its height.
    double layOutLead(QTextLayout&, const QFont&, int width) const;
    /// Lays it out as it is painted, and returns its top left corner.
    QPointF placeLead(QTextLayout&) const;
    QFont scaledFont(int pixels) const;
    QFont largestFont() const;
    QFont sentenceFont() const;
    int leadHeight(const QFont&, int width) const;
    int neededHeight(int width) const;
    int usualHeight() const;
    int sentenceLine() const;
    int belowTop() const;
    QString spokenText() const;
    void speakSettled();

    LinkButton *m_price, *m_rateButton, *m_offerButton;
    std::optional<WinOffer> m_rateOffer, m_offer;
    BaselineButton* m_baselines;
    QString m_text, m_omitted;
    /// With no line break between a number and its unit. Without a result, the sentence leads.
    QString m_lead, m_wholeBelow, m_below, m_wholeNote, m_note;
    int m_listStart = 0, m_listLength = 0; ///< of the baseline's list in the lead
    int m_tagLength = 0; ///< all of it, if it is in small type
    bool m_large = false, m_reserves = false, m_isFixed = false;
    std::vector<HeadlineName> m_names; ///< in the lead
    std::function<QColor(const SetupColour&)> m_colourOf;
    int m_cornerWidth = 0, m_largestSize = 0;
    QColor m_colour;
    std::function<QString()> m_details;
    QString m_spoken;
    bool m_live = false;
    QTimer m_settling;
};

} // namespace ringside
