// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/widgets/headline.h"
#include "views/portable/theme/theme.h"
#include "views/widgets/screen_reader.h"

#include <QAbstractButton>
#include <QEvent>
#include <QFontMetrics>
#include <QPainter>
#include <QRegularExpression>
#include <QTextLayout>

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

namespace ringside {

namespace {

/// Pixels, where ordinary text has 13. A line of the first size and one of a sentence make the
/// usual height.
constexpr std::array headlineSizes{21, 17, 15}, largeHeadlineSizes{26, 22, 18};
constexpr int sentenceSize = 14;
constexpr double resultLineHeight = 1.25;
constexpr int headlineFlags = int(Qt::AlignLeft | Qt::AlignVCenter) | Qt::TextWordWrap;
constexpr int settlingMilliseconds = 1500;

/// Without numbers and units of time.
QString wordingOf(QString text) {
    static const QRegularExpression quantity(QStringLiteral("\\d[\\d.,]*(\\s([mµ]?s|min)\\b)?"));
    return text.remove(quantity);
}

/// With a margin, because a painter rounds the widths of letters differently.
int wrappedHeight(const QString& text, const QFont& font, int width) {
    width -= font.pixelSize() / 2;
    return text.isEmpty()
        ? 0
        : QFontMetrics(font).boundingRect({0, 0, width, 0}, headlineFlags, text).height();
}

} // namespace

QString withoutBreaksBeforeUnits(QString text) {
    static const QRegularExpression spaceBeforeUnit(QStringLiteral("(?<=\\d) (?=%|[mµ]?s\\b)"));
    return text.replace(spaceBeforeUnit, QString(QChar::Nbsp));
}

std::vector<HeadlineName> namesInHeadline(const SetupAnswer& answer) {
    std::vector<HeadlineName> names;
    if (!answer.own.name.isEmpty() && answer.headline().startsWith(answer.own.name))
        names.push_back({0, int(answer.own.name.size()), answer.own.colour});
    if (answer.factor && answer.baseline)
        names.push_back(
            {int(answer.lead.size()), int(answer.baseline->name.size()), answer.baseline->colour});
    return names;
}

class Headline::LinkButton : public QAbstractButton {
public:
    explicit LinkButton(Headline* headline)
        : QAbstractButton(headline)
        , m_headline(*headline) {
        setFocusPolicy(Qt::TabFocus); // after a click, Space still pauses
        setAttribute(Qt::WA_Hover);
        setCursor(Qt::PointingHandCursor);
        hide();
    }
    void setLink(const QString& text, bool isOffer) {
        m_isOffer = isOffer;
        setText(text);
        setVisible(!text.isEmpty());
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QFont font = m_headline.scaledFont(sentenceSize);
        font.setUnderline(m_isOffer || underMouse() || hasFocus());
        const bool isDark = m_headline.palette().color(QPalette::WindowText).lightness() > 128;
        QPainter painter(this);
        painter.setFont(font);
        painter.setPen(priceColour(isDark));
        painter.drawText(rect(), headlineFlags, withoutBreaksBeforeUnits(text()));
    }

private:
    const Headline& m_headline;
    bool m_isOffer = false;
};

Headline::Headline(QWidget* parent)
    : QWidget(parent)
    , m_price(new LinkButton(this))
    , m_rateButton(new LinkButton(this))
    , m_offerButton(new LinkButton(this))
    , m_baselines(new BaselineButton(this)) {
    setTabOrder(m_baselines, m_offerButton);
    setTabOrder(m_offerButton, m_price);
    setTabOrder(m_price, m_rateButton);
    for (const auto& [button, held] :
        {std::pair(m_rateButton, &m_rateOffer), std::pair(m_offerButton, &m_offer)})
        connect(button, &QAbstractButton::clicked, this, [this, button = button, held = held] {
            if (button->hasFocus())
                setFocus(); // the button disappears
            if (const std::optional<WinOffer> offer = *held)
                emit offerAccepted(*offer);
        });
    connect(m_price, &QAbstractButton::clicked, this, &Headline::priceClicked);
    // Orca reads no description of a label, so the details are part of the name.
    PaintedAccessible::install(
        this, {.role = QAccessible::StaticText, .name = [this] { return spokenText(); }});
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setFocusPolicy(Qt::TabFocus);
    m_settling.setSingleShot(true);
    m_settling.setInterval(settlingMilliseconds);
    connect(&m_settling, &QTimer::timeout, this, &Headline::speakSettled);
}

void Headline::continueTabOrder(QWidget* next) {
    setTabOrder(this, m_baselines);
    setTabOrder(m_baselines, m_offerButton);
    setTabOrder(m_offerButton, m_price);
    setTabOrder(m_price, m_rateButton);
    setTabOrder(m_rateButton, next);
}

void Headline::setLive(bool live) {
    if (std::exchange(m_live, live) && !live)
        m_settling.start();
}

QString Headline::spokenText() const {
    return m_details ? QStringLiteral("%1 %2").arg(m_text, m_details()).trimmed() : m_text;
}

void Headline::speakSettled() {
    if (QAccessible::isActive() && std::exchange(m_spoken, m_text) != m_text)
        speak(this, spokenText());
}

void Headline::focusInEvent(QFocusEvent* event) {
    m_spoken = m_text;
    QWidget::focusInEvent(event);
}

void Headline::setLarge(bool large, int cornerWidth) {
    if (large == m_large && cornerWidth == m_cornerWidth)
        return;
    m_large = large;
    m_cornerWidth = cornerWidth;
    placeButtons();
    updateGeometry();
    update();
}

void Headline::setAnswer(const SetupAnswer& answer, bool offersBaselines, bool isBrief) {
    const QString result = answer.headline(), &price = answer.price.text;
    const bool needsStop = !result.isEmpty() && !result.endsWith(u'.') && !result.endsWith(u'…');
    const QString text = (result + (needsStop ? ". " : " ")
        + (price.isEmpty() ? price : price + u' ') + answer.explanation())
                             .trimmed();
    QString lead = result.isEmpty() ? answer.explanation() : result;
    m_listLength = m_tagLength = 0;
    if (offersBaselines && !result.isEmpty() && (answer.own.hasResult || !answer.own.fits)) {
        const QString label
            = answer.factor && answer.baseline ? answer.baseline->name : answer.baselineTag();
        const QString list = QStringLiteral("%1 \u25be").arg(label).replace(u' ', QChar::Nbsp);
        lead = answer.factor ? answer.lead : answer.lead + QStringLiteral("  ");
        m_listStart = int(lead.size());
        m_listLength = int(list.size());
        m_tagLength = answer.factor ? 0 : m_listLength;
        lead += list + answer.leadEnd;
        m_baselines->setAccessibleName(answer.factor ? tr("Baseline: %1").arg(label) : label);
    }
    m_names = namesInHeadline(answer);
    if (answer.factor && answer.baseline) // with the list's arrow
        m_names.back().length = std::max(m_listLength, m_names.back().length);
    m_baselines->setVisible(m_listLength > 0);
    lead = withoutBreaksBeforeUnits(lead);
    const QString rest = (answer.details + u' ' + answer.hint.condition).simplified();
    const QString omitted = isBrief && !result.isEmpty() ? rest : QString();
    m_rateOffer = answer.price.rateOffer;
    m_offer = m_rateOffer ? std::nullopt : answer.hint.offer; // one link at a time
    const QString rateLink = m_rateOffer ? m_rateOffer->text : QString();
    if (std::exchange(m_omitted, omitted) == omitted && text == m_text && lead == m_lead
        && rateLink == m_rateButton->text())
        return;
    const int before = sizeHint().height();
    if (!m_live || wordingOf(text) != wordingOf(m_text))
        m_settling.start();

    m_text = text;
    m_lead = lead;
    const auto below = [&result](const QString& sentences) {
        return result.isEmpty() ? QString() : withoutBreaksBeforeUnits(sentences.simplified());
    };
    m_wholeBelow = below(answer.cause);
    m_wholeNote = below(isBrief ? answer.note : answer.note + u' ' + rest);
    m_offerButton->setLink(m_offer ? m_offer->text : QString(), true);
    m_offerButton->setToolTip(answer.hint.condition);
    m_price->setLink(price, answer.price.isOffer);
    m_rateButton->setLink(rateLink, true);
    m_price->setToolTip(answer.price.explanation);
    placeButtons();
    if (sizeHint().height() != before)
        updateGeometry();
    update();
}

void Headline::setColour(const QColor& colour) {
    m_colour = colour;
    update();
}

QFont Headline::scaledFont(int pixels) const {
    QFont result = font();
    result.setPixelSize(qRound(pixels * fontInfo().pixelSize() / 13.0));
    result.setWeight(QFont::DemiBold);
    return result;
}

void Headline::setLargestSize(int pixels) {
    m_largestSize = pixels;
    placeButtons();
    updateGeometry();
    update();
}

QFont Headline::largestFont() const {
    QFont largest = scaledFont((m_large ? largeHeadlineSizes : headlineSizes)[0]);
    if (m_largestSize > scaledFont(largeHeadlineSizes[1]).pixelSize())
        largest.setPixelSize(m_largestSize);
    return largest;
}

QFont Headline::sentenceFont() const {
    QFont result = scaledFont(sentenceSize);
    result.setWeight(QFont::Normal);
    return result;
}

int Headline::rateButtonWidth() const {
    const QFontMetrics metrics(scaledFont(sentenceSize));
    return m_rateOffer ? metrics.horizontalAdvance(m_rateButton->text()) + metrics.height() / 2 : 0;
}

int Headline::priceHeight(int width) const {
    return wrappedHeight(withoutBreaksBeforeUnits(m_price->text()), scaledFont(sentenceSize),
        width - rateButtonWidth());
}

QRect Headline::layOutCause(QTextLayout& layout, int width) const {
    if (m_below.isEmpty())
        return {};
    layout.setText(m_below);
    layout.setFont(sentenceFont());
    const QFontMetrics metrics(scaledFont(sentenceSize));
    const int pitch = metrics.lineSpacing(), space = metrics.horizontalAdvance(u' ');
    QRect offer(0, -pitch, metrics.horizontalAdvance(m_offerButton->text()) + 2 * space, pitch);
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width);
        offer.moveTo(qRound(line.naturalTextWidth()) + space, offer.y() + pitch);
        line.setPosition(QPoint(0, offer.y()));
    }
    layout.endLayout();
    if (!m_offerButton->isHidden() && offer.right() >= width)
        offer.moveTo(0, offer.y() + pitch);
    return offer;
}

int Headline::priceWidth(int width) const {
    const QFontMetrics metrics(scaledFont(sentenceSize));
    return m_price->text().isEmpty()
        ? 0
        : std::min(width - rateButtonWidth(),
              metrics.horizontalAdvance(m_price->text()) + metrics.height() / 2);
}

int Headline::layOutNote(QTextLayout& layout, int width) const {
    int indent = priceWidth(width) + rateButtonWidth(), top = 0;
    if (!m_note.isEmpty() && 3 * indent > 2 * width) {
        indent = 0;
        top = priceHeight(width);
    }
    layout.setText(m_note);
    layout.setFont(sentenceFont());
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid() && !m_note.isEmpty();
        line = layout.createLine()) {
        line.setLineWidth(width - indent);
        line.setPosition(QPoint(std::exchange(indent, 0), top));
        top += sentenceLine();
    }
    layout.endLayout();
    return std::max(top, priceHeight(width));
}

int Headline::belowHeight(int width) const {
    QTextLayout cause, note;
    return layOutCause(cause, width).bottom() + 1 + layOutNote(note, width);
}

double Headline::layOutLead(QTextLayout& layout, const QFont& font, int width) const {
    constexpr double tagScale = 0.6;
    QTextCharFormat small;
    QFont smallFont = sentenceFont();
    smallFont.setPixelSize(std::max(smallFont.pixelSize(), qRound(tagScale * font.pixelSize())));
    small.setFont(smallFont);
    layout.setText(m_lead);
    layout.setFont(font);
    constexpr int arrowLength = 2;
    QList<QTextLayout::FormatRange> formats{{m_listStart, m_tagLength, small}};
    if (m_listLength > 0)
        formats.push_back({m_listStart + m_listLength - arrowLength, arrowLength, small});
    for (const auto& [start, length, colour] : m_names)
        if (m_colourOf && !m_colour.isValid())
            formats.emplace_back(QTextLayout::FormatRange{start, length, {}})
                .format.setForeground(m_colourOf(colour));
    layout.setFormats(formats);
    layout.setTextOption([] {
        QTextOption option;
        option.setWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
        return option;
    }());
    double height = 0;
    layout.beginLayout();
    for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
        line.setLineWidth(width - m_cornerWidth);
        line.setPosition({0, height});
        height += line.height();
    }
    layout.endLayout();
    return height;
}

QPointF Headline::placeLead(QTextLayout& layout) const {
    return {0, (belowTop() - layOutLead(layout, fontAt(width()), width())) / 2};
}

int Headline::sentenceLine() const {
    return QFontMetrics(scaledFont(sentenceSize)).lineSpacing();
}

/// With a reserved height, a result stays in place while its sentences come and go.
int Headline::belowTop() const {
    const int lowest = height() - belowHeight(width());
    return m_reserves
        ? std::min(lowest,
              std::max(usualHeight() - sentenceLine(), leadHeight(fontAt(width()), width())))
        : lowest;
}

void Headline::reserveHeight(bool isFixed) {
    m_reserves = true;
    m_isFixed = isFixed;
    updateGeometry();
}

void Headline::setNameColours(std::function<QColor(const SetupColour&)> colourOf) {
    m_colourOf = std::move(colourOf);
    update();
}

void Headline::placeButtons() {
    m_below = m_wholeBelow;
    m_note = m_wholeNote;
    const auto isTooHigh
        = [this] { return m_isFixed && belowHeight(width()) > 2 * sentenceLine() + 1; };
    const auto elide = [&isTooHigh](QString& text) {
        const QString whole = text;
        for (qsizetype end = whole.size(); end > 0 && isTooHigh();) {
            end = whole.lastIndexOf(u' ', end - 1);
            text = end > 0 ? whole.left(end) + QStringLiteral(" …") : QString();
        }
    };
    if (m_offer && m_offerButton->isHidden())
        m_offerButton->show();
    elide(m_note);
    if (isTooHigh()) // the cause comes first
        m_offerButton->hide();
    elide(m_below);
    if (m_listLength > 0) {
        QTextLayout layout;
        const QPointF corner = placeLead(layout);
        const QTextLine line = layout.lineForTextPosition(m_listStart);
        const double left = line.cursorToX(m_listStart),
                     right = line.cursorToX(std::min(
                         m_listStart + m_listLength, line.textStart() + line.textLength()));
        m_baselines->setGeometry(
            QRectF(left - 3, corner.y() + line.y(), right - left + 6, line.height()).toRect()
            & QRect(0, 0, width(), belowTop()));
    }
    QTextLayout cause;
    const QRect offer = layOutCause(cause, width());
    const int top = belowTop() + offer.bottom() + 1;
    m_offerButton->setGeometry(offer.translated(0, belowTop()));
    m_price->setGeometry(0, top, priceWidth(width()), priceHeight(width()));
    m_rateButton->setGeometry(m_price->width(), top, rateButtonWidth(), m_price->height());
}

int Headline::usualHeight() const {
    return qRound(resultLineHeight * largestFont().pixelSize()) + sentenceLine() + 1;
}

/// The line of a result is set more tightly than its font suggests.
int Headline::leadHeight(const QFont& font, int width) const {
    QTextLayout layout;
    const double height = m_lead.isEmpty() ? 0 : layOutLead(layout, font, width);
    return belowHeight(width) > 0 && layout.lineCount() == 1
        ? qRound(resultLineHeight * font.pixelSize())
        : int(std::ceil(height));
}

QFont Headline::fontAt(int width) const {
    if (!(m_wholeBelow + m_wholeNote).isEmpty() && !m_isFixed
        && !m_large) // an answer wraps instead
        return largestFont();
    const auto& sizes = m_large ? largeHeadlineSizes : headlineSizes;
    const int below = belowHeight(width);
    // A large result keeps its size above a sentence of several lines.
    const int available = usualHeight()
        - (m_large || m_reserves || !m_price->isHidden() ? std::min(below, sentenceLine()) : below);
    if (leadHeight(largestFont(), width) <= available)
        return largestFont();
    for (const int pixels : sizes)
        if (const QFont candidate = scaledFont(pixels); leadHeight(candidate, width) <= available)
            return candidate;
    return scaledFont(sizes.back());
}

int Headline::neededHeight(int width) const {
    return leadHeight(fontAt(width), width) + belowHeight(width);
}

bool Headline::fitsWell(int width) const {
    return fontAt(width).pixelSize() > scaledFont(headlineSizes.back()).pixelSize()
        && neededHeight(width)
        <= usualHeight() + (m_reserves ? sentenceLine() : priceHeight(width));
}

QSize Headline::sizeHint() const {
    constexpr int narrowest = 240; // the width before the first layout says nothing
    const int available = std::max(width(), narrowest);
    const int least = usualHeight() + (m_reserves ? sentenceLine() + 1 : 0);
    return {narrowest,
        isVisible() && !m_isFixed ? std::clamp(neededHeight(available), least, 3 * usualHeight())
                                  : least};
}

void Headline::showEvent(QShowEvent*) {
    updateGeometry();
}

void Headline::changeEvent(QEvent* event) {
    if (event->type() == QEvent::FontChange)
        placeButtons();
    QWidget::changeEvent(event);
}

void Headline::resizeEvent(QResizeEvent*) {
    placeButtons();
    if (sizeHint().height() != height())
        updateGeometry();
}

void Headline::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    painter.setPen(m_colour.isValid() ? m_colour : palette().color(QPalette::WindowText));
    QTextLayout lead, cause, note;
    const QPointF corner = placeLead(lead);
    lead.draw(&painter, corner);
    const int causeHeight = layOutCause(cause, width()).bottom() + 1;
    cause.draw(&painter, QPoint(0, belowTop()));
    layOutNote(note, width());
    painter.setOpacity(0.75);
    note.draw(&painter, QPoint(0, belowTop() + causeHeight));
}

} // namespace ringside
