// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringside-draw/figure_options.h"

#include "app/ringside-cli/messages.h"
#include "app/ringside-draw/drawing.h"
#include "app/ringside-draw/override_options.h"
#include "engine/base/error.h"
#include "engine/base/file_text.h"
#include "engine/export/export_data.h"
#include "engine/scenario/schema/json_text.h"
#include "views/figure/curve_filter.h"
#include "views/figure/figure_caption.h"
#include "views/figure/figure_export.h"

#include <QFileInfo>
#include <QFontDatabase>
#include <QFontInfo>
#include <QJsonDocument>

#include <iostream>

namespace ringside {

namespace {

void applySize(FigureStyle& style, const ChartOptions& options) {
    if (!options.size)
        return;
    const auto size = sizeFromText(QString::fromStdString(*options.size));
    if (!size)
        throw ScenarioError("--size",
            "must be a width such as 85mm, a size such as 175x105mm, 3.5x2.5in or 1280x720px, or "
            "\"slide\". Each side must be 20 to 2000 mm; got "
                + *options.size);
    style.millimetres = *size;
    style = withPreset(QString::fromStdString(*options.size), style);
}

bool isFirst(const std::optional<std::string>& value, const char* option, const char* first,
    const char* second, bool otherwise) {
    if (!value)
        return otherwise;
    if (*value != first && *value != second)
        throw ScenarioError(
            option, std::string("must be ") + first + " or " + second + ", got " + *value);
    return *value == first;
}

bool isTable(const std::string& path) {
    return endingOf(path) == ".csv";
}

void warnOfMissingFont(const QString& family) {
    const QString used = QFontInfo(QFont(family)).family();
    const QStringList generic{"", "sans", "sans serif", "sans-serif", "serif", "monospace"};
    if (!generic.contains(family.toLower()) && !QFontDatabase::hasFamily(family)
        && used.compare(family, Qt::CaseInsensitive) != 0)
        say("warning: the font " + family.toStdString() + " is not installed; " + used.toStdString()
            + " is used instead.");
}

void checkCurves(const Figure& figure, const FigureStyle& style, const std::string& path) {
    const QStringList names = curveNames(figure);
    const QString unmatched = unmatchedCurveText(figure, style.curves);
    if (!unmatched.isEmpty() && names.isEmpty())
        say("warning: --curves has no effect. This chart has no named curves.");
    else if (!unmatched.isEmpty())
        throw ScenarioError("--curves",
            "\"" + unmatched.toStdString() + "\" is in the name of none of these curves: "
                + names.join(QStringLiteral("; ")).toStdString());
    const Figure selected = withCurves(figure, style.curves);
    if (const QString text = suggestedCurveText(selected); !text.isEmpty() && !isTable(path))
        say("note: " + std::to_string(curveNames(selected).size())
            + " curves are hard to tell apart. Select fewer by a part of their names, as in "
              "--curves \""
            + text.toStdString() + "\".");
}

void checkNames(const Figure& figure, const FigureStyle& style, const ChartOptions& options) {
    const QStringList labels = figureLabels(withCurves(figure, style.curves));
    if (!style.names.isEmpty() && labels.isEmpty())
        say("warning: --names has no effect. This chart has no series or bars to name.");
    else if (options.names && style.names.size() > labels.size())
        throw ScenarioError("--names",
            "has " + std::to_string(style.names.size()) + " names, but the chart has only these: "
                + labels.join(QStringLiteral("; ")).toStdString());
}

} // namespace

void requireFigureEnding(const std::string& path) {
    if (!figureEndings().contains(QFileInfo(QString::fromStdString(path)).suffix().toLower()))
        throw ScenarioError(
            "--to", "must end with .svg, .png, .pdf or .csv for a chart, got " + path);
}

FigureRecipe recipeFrom(const std::string& path) {
    QString fault;
    const std::string text = fileText(path, largestScenarioText);
    if (text.find_first_not_of(" \t\r\n") == text.npos)
        throw FileError(path + " is empty.");
    QJsonDocument document;
    try {
        document
            = QJsonDocument::fromJson(QByteArray::fromStdString(jsonText(parseUserJson(text))));
    } catch (const ScenarioError& error) {
        throw FileError(path + ": " + error.what());
    }
    if (document.isArray() && path.ends_with(".figures.json"))
        throw FileError(path
            + " lists the figures that are saved with a run. Draw one with --what figure:NAME.");
    if (!document.isObject())
        throw FileError(path
            + " is not a figure recipe. The file must contain one JSON object with chart "
              "settings.");
    const FigureRecipe recipe = recipeFromJson(document.object(), &fault);
    if (!fault.isEmpty())
        throw ScenarioError(path, fault.toStdString());
    return recipe;
}

FigureStyle styleFrom(const ChartOptions& options, FigureStyle style) {
    if (!options.recipe.empty())
        style = recipeFrom(options.recipe).style;
    applySize(style, options);
    style.dotsPerInch = options.dotsPerInch.value_or(style.dotsPerInch);
    style.fontPoints = options.fontPoints.value_or(style.fontPoints);
    if (options.font)
        style.fontFamily = QString::fromStdString(*options.font);
    if (options.title)
        style.title = QString::fromStdString(*options.title);
    if (options.caption)
        style.caption = QString::fromStdString(*options.caption);
    if (options.names)
        style.names = namesFromText(QString::fromStdString(*options.names));
    if (options.curves)
        style.curves = namesFromText(QString::fromStdString(*options.curves));
    FigureOverrides checked; // reports errors early; saveWithCaption() applies them to the figure
    applyOverrides(checked, options);
    if (options.plain && options.title)
        say("warning: --title has no effect with --plain.");
    style.titled = style.titled || options.title || options.look == "slide";
    if (options.plain)
        style.titled = style.stamped = false;
    if (options.look) {
        const auto look = lookFromId(QString::fromStdString(*options.look));
        if (!look)
            throw ScenarioError(
                "--look", "must be paper, slide, dark or transparent, got " + *options.look);
        style.look = *look;
    }
    if (const QString fault = faultOf(style); !fault.isEmpty())
        throw ScenarioError("style", fault.toStdString());
    return style;
}

ChartChoice choiceFrom(const ChartOptions& options, ChartChoice choice) {
    choice.equation = choice.equation || options.equation;
    choice.clock = isFirst(options.clock, "--clock", "seconds", "epochs",
                       choice.clock == LearningClock::Seconds)
        ? LearningClock::Seconds
        : LearningClock::Epochs;
    choice.throughput = isFirst(options.throughput, "--throughput", "samples", "rounds",
                            choice.throughput == ThroughputUnit::Samples)
        ? ThroughputUnit::Samples
        : ThroughputUnit::Rounds;
    return choice;
}

Figure inLanguage(
    const std::string& language, const std::string& path, const std::function<Figure()>& draw) {
    Figure english = withCaption(draw());
    if (isTable(path) || language.empty() || language == "en" || english.isEmpty())
        return english;
    const QStringList columns = figureTable(english).columns;
    useLanguage(language);
    Figure figure = withCaption(draw());
    figure.tableColumns = columns;
    return figure;
}

FigureStyle saveWithCaption(const Figure& figure, FigureStyle style, const std::string& path,
    const ChartOptions& options, bool keepsHeight) {
    if (options.curves && style.curves == QStringList{"auto"}
        && !curveNames(figure).contains(u"auto", Qt::CaseInsensitive))
        style.curves.clear();
    keepRangeUnits(style.overrides, withCurves(figure, style.curves), options);
    applyOverrides(style.overrides, options);
    if (!figure.isEmpty()) {
        checkCurves(figure, style, path);
        checkNames(figure, style, options);
        checkOverrides(figure, style, options, isTable(path));
    }
    const bool statesHeight = options.size && options.size->find('x') != std::string::npos;
    if (!isTable(path))
        warnOfMissingFont(style.fontFamily);
    if (!statesHeight && !keepsHeight) {
        const FigureStyle fitted = withFittedHeight(figure, style);
        style = withReadablePlot(figure, fitted);
        if (style != fitted && !isTable(path))
            say("note: " + readabilityText(fitted, style).toStdString());
    } else if (!isTable(path) && !hasReadablePlot(figure, style)) {
        say("warning: the plot is too small to be read. Give only a width as --size, or a smaller "
            "font.");
    }
    if (const QString error = saveFigure(figure, style, QString::fromStdString(path));
        !error.isEmpty())
        throw FileError(error.toStdString());
    if (!figure.isEmpty() && !isTable(path))
        std::cout << figureCaption(withStyle(figure, style)).toStdString() << '\n';
    return style;
}

} // namespace ringside
