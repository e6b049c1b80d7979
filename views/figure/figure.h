// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/scenario.h"
#include "engine/setup/result_names.h"
#include "views/portable/figure/figure_axis.h"

#include <QByteArray>
#include <QList>
#include <QMap>
#include <QPointF>
#include <QString>
#include <QStringList>
#include <QVariant>

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

namespace ringside {

/// A chart as a value: what it shows, not how it is drawn. The same figure is drawn on screen,
/// written to a file and copied as a table.

/// Shape of a point from runs; each architecture has its own, so that hue never stands alone.
enum class Marker { None, Square, Triangle, Circle, Diamond, Wedge, Saltire };
Marker markerOf(ArchitectureKind kind);
/// Dashes and gaps, in line widths, of an architecture's predicted curve: variants of a family have
/// its hue and dashes of their own.
QList<qreal> dashesOf(ArchitectureKind kind);

/// Runs of different kinds have the marker of their architecture, filled differently.
enum class MarkerFilling { Full, None, Half };

/// What Ringside adds to the data of a figure, and its author can hide; see figure_parts.h. Figure
/// files store these values, so new ones go at the end.
enum class FigurePart : std::uint8_t {
    Data, ///< cannot be hidden
    Predicted,
    Published,
    Ideal,
    Limit,
    Finding,
    ErrorBars,
    Bands,
    Marks,
    MarkLabels,
    PointLabels,
    BarLabels,
    Notes,
    Legend,
    Grid,
};

struct FigureSeries {
    QString name; ///< head of its column in the table
    QString endLabel; ///< its name in the legend; empty = none
    std::optional<ArchitectureKind> architecture; ///< gives the hue; none = grey
    Qt::PenStyle line = Qt::SolidLine; ///< Qt::NoPen = points only
    double width = 2; ///< pixels at 96 dpi
    double strength = 1; ///< 1 = full hue, less = softer
    Marker marker = Marker::None;
    QList<QPointF> points; ///< by x
    QList<double> halfIntervals; ///< whiskers of each point, in positions of y; empty = none
    QList<double> halfWidths; ///< the same along x
    QList<double> bandLow, bandHigh; ///< edges of a pale band at each point; empty = none
    QStringList pointLabels; ///< written beside the marks: what tells them apart; empty = none
    QStringList notes; ///< shown when the mouse is over a point; empty = the numbers
    MarkerFilling filling = MarkerFilling::Full;
    QList<QPointF> singles; ///< what a mean is made of: small dots, on screen only
    int variant = 0; ///< series of one architecture get another hue for each value
    /// Series of one architecture that differ in a setting: its place among so many colours.
    int shade = 0, shades = 0;
    QList<double> crossed; ///< the indices of points that have a cross in place of their marker
    QList<double> intervalsBelow; ///< the lower whiskers if they differ
    QList<double> widthsLeft; ///< the same along x; only for painting
    FigurePart part = FigurePart::Data;
    int dashNumber = 0; ///< from 1, among the patterns of its role; 0 = by its place in the figure
    QString labelPattern; ///< if endLabel states the y value: that label with %1 in its place
    bool operator==(const FigureSeries&) const = default;
};

/// Colour of a piece of a bar. Figure files store these values, so new ones go at the end.
enum class BarFill {
    WaitStraggler, ///< the causes of a wait are shades of the waiting colour
    WaitLink,
    WaitHub,
    WaitBarrier,
    WaitBubble,
    Empty, ///< an outline
    Solid, ///< neutral and dark
    Hue, ///< the architecture's
    Pale, ///< two tints of that hue
    Medium,
    WaitCompute,
    Computing, ///< the three state colours
    Sending,
    Waiting,
    Forward, ///< two tints of the computing colour
    WeightGradient,
    SendingPale, ///< two tints of the sending colour
    SendingMedium,
    Straggler, ///< only in the legend of a picture, like the next one
    OverlappedSending,
};

/// The pieces of one meaning, one in each row.
struct FigureBarPart {
    QString name; ///< head of its column in the table
    QString letter; ///< stands in the pieces that are wide enough; empty = none
    BarFill fill = BarFill::Solid;
    QList<double> values; ///< by row, >= 0, in the x axis' unit
    QStringList labels; ///< by row, written in the pieces; empty = the part's name
    QStringList shortLabels; ///< for narrower pieces; empty = the letter
    bool operator==(const FigureBarPart&) const = default;
};

/// A box at a stated position in a row of bars, as in a Gantt chart.
struct FigureSpan {
    double row = 0;
    double begin = 0, end = 0; ///< on the x axis
    double low = 0, high = 1; ///< fractions of the row's height
    BarFill fill = BarFill::Solid;
    QString name; ///< what it stands for
    QString label; ///< written inside if it fits
    bool underlined = false;
    double value = 0; ///< in FigureBars::spanValueTitle's unit
    bool operator==(const FigureSpan&) const = default;
};

/// Lying bars made of pieces, a row a node. With bars a figure has no series, and its y axis is not
/// drawn.
struct FigureBars {
    QString rowTitle; ///< head of the first column: "node"
    QStringList rows;
    std::vector<FigureBarPart> parts; ///< from left to right
    QStringList endTexts; ///< right of each bar; empty = none
    QString markName; ///< what an upright tick across a bar means: "closed form"
    QList<double> marks; ///< by row, NaN = none
    QList<double> starts = {}; ///< by row: where its bar begins; empty = all at 0
    std::optional<ArchitectureKind> architecture; ///< hue of striped pieces
    std::vector<FigureSpan> spans; ///< in place of parts
    QStringList headings; ///< by row: text across the plot, for a row without spans
    QString spanValueTitle; ///< head of the last column in the table of spans; empty = the label
    double whole = 0; ///< above 0: values are drawn as percentages of it
    QList<double> stragglers; ///< rows whose names are marked
    QList<double> laneEnds; ///< by row: up to here, the gaps between spans are waits
    QStringList notes; ///< by row, for the tooltip; empty = the values
    FigurePart markPart = FigurePart::Predicted;
    QStringList endPatterns; ///< by row, if its end text states its length: with %1 in that place

    /// The length of a value on the x axis.
    double lengthOf(double value) const { return whole > 0 ? 100 * value / whole : value; }
    bool operator==(const FigureBars&) const = default;
};

/// A table of numbers, each cell shaded by its size and its number written in it. The axes of a
/// figure with a matrix are not drawn.
struct FigureMatrix {
    QString rowTitle, columnTitle; ///< "who waited", "for whom"
    QString unit; ///< of the values, for the table: "seconds waited"
    QStringList rows, columns;
    QList<double> values; ///< row by row; NaN = nothing to say (a cell that cannot be)
    bool operator==(const FigureMatrix&) const = default;
};

/// What a line's or point's style means. An entry without a symbol is a note, which goes into the
/// caption and the tooltip instead of the legend.
struct FigureLegend {
    QString word;
    Qt::PenStyle line = Qt::NoPen;
    Marker marker = Marker::None;
    std::optional<BarFill> fill = {}; ///< a small box with the look of a piece
    QString letter = {}; ///< in the box
    bool tick = false; ///< the upright tick across a bar
    bool whisker = false; ///< over the marker
    MarkerFilling filling = MarkerFilling::Full;
    FigurePart part = FigurePart::Data; ///< what it explains
    QString wordWithoutPart = {}; ///< if that part is hidden; empty = the entry goes too

    bool isNote() const {
        return line == Qt::NoPen && marker == Marker::None && !fill && !tick && !whisker;
    }
    bool operator==(const FigureLegend&) const = default;
};

/// An upright line through the plot with its words at the top: something happened there.
struct FigureMark {
    double x = 0; ///< position on the x axis
    QString text;
    bool operator==(const FigureMark&) const = default;
};

/// A run that a figure shows, so that a reader of the file finds it again.
struct FigureRun {
    QString file; ///< its name without folder; empty = not known
    QString architecture; ///< the id
    int workers = 0;
    quint64 seed = 0;
    QString startedAt; ///< UTC, ISO 8601
    QString weights; ///< SHA-256 of the trained weights; empty: nothing was trained
    bool operator==(const FigureRun&) const = default;
};

class FigurePicture;

struct Figure {
    QString title;
    QString subtitle; ///< unit and how it was measured, at the right of the title
    QString emptyText; ///< what will appear here; shown while there are no points to show
    /// The results that it shows. withCaption() turns them into stamps and details.
    std::vector<ShownResult> subjects;
    NamingOptions naming;
    QStringList stamps; ///< for the caption: what holds for all series
    std::vector<ResultDetail> details; ///< the same for only some of them
    QString caption; ///< text below the plot, which replaces the generated caption
    QStringList tableColumns; ///< the English names, if the figure is in another language
    QString note; ///< one line below the plot, on screen only
    QString headline; ///< on screen, a low chart shows this value and its curves without axes
    FigureAxis x, y;
    std::vector<FigureSeries> series;
    /// Series without points that are not drawn. The others get colours and dashes as if they were.
    std::vector<FigureSeries> omitted;
    FigureBars bars;
    FigureMatrix matrix;
    std::shared_ptr<const FigurePicture> picture; ///< in place of axes; not stored in files
    QStringList pictureNames; ///< of the runs that it shows, if there are several
    std::vector<FigureMark> marks; ///< faults and changes; only with series
    std::vector<FigureLegend> legend;
    bool marksApart = false; ///< coinciding markers are nested by size; see marker_layout.h
    bool keyed = false; ///< curves differ by their dashes on screen too; see line_style.h
    bool columns = false; ///< the points of the series are upright bars, grouped by x
    bool labelsAtEnds = false; ///< the series' names stand right of the plot, not in the legend
    /// A series' colour depends only on its architecture and variant, and repeats every five
    /// variants.
    bool fixedStyles = false;
    /// For a low chart on screen: markers are solid, the x ticks have units in place of a title,
    /// and the labels of marks are inside the plot.
    bool isCompact = false;
    bool hidesLegend = false, hidesGrid = false; ///< only for painting
    /// Where the figure comes from, for the file's metadata: "scenario" (JSON), "seed", "version",
    /// "recorded", "run".
    QMap<QString, QString> source;
    std::vector<FigureRun> runs; ///< all that are shown, for the same place
    /// Nothing to draw: the empty text stands alone.
    bool isEmpty() const {
        return series.empty() && bars.rows.isEmpty() && matrix.rows.isEmpty() && !picture;
    }
    bool operator==(const Figure&) const = default;
};

/// Gives series of one architecture different colours. `order` has a number per series: equal ones
/// share a colour, and colours follow their order.
void assignShades(std::vector<FigureSeries>& series, const std::vector<int>& order);
/// At most `limit` points: the smallest and largest y of each column, in order. Keeps every spike.
QList<QPointF> decimated(const QList<QPointF>& points, int limit);
/// The parts of a polyline inside the axes' box, one list a part.
QList<QList<QPointF>> clippedToBox(
    const QList<QPointF>& points, const FigureAxis& x, const FigureAxis& y);
/// Places labels of height `spacing` near the wanted positions, in order, without overlap, inside
/// [low, high] where they fit. Positions are centres.
std::vector<double> spreadLabels(
    const std::vector<double>& wanted, double spacing, double low, double high);
/// What a figure shows, in numbers: the same on screen, in the clipboard and in a file.
struct FigureTable {
    QStringList columns; ///< with units
    std::vector<QVariantList> rows; ///< texts and numbers; an invalid value is an empty cell
};
/// Series: a row a point, columns series, x, y, half width of the 95 % interval (on an axis with a
/// base: the factor to either side) and, where there are such, that of x; then a row a mark without
/// y. Bars: a row a bar, a column a
/// part. Matrix: a row a row.
FigureTable figureTable(const Figure& figure);
/// A spreadsheet needs a byte order mark for text beyond ASCII. A script would take that mark for a
/// part of the first column's name.
enum class CsvReader : std::uint8_t { Script, Spreadsheet };
/// The table as RFC 4180 text in UTF-8; numbers with a dot, to 17 digits where needed, so that they
/// read back equal.
QByteArray tableText(const FigureTable& table, CsvReader reader = CsvReader::Script);

} // namespace ringside
