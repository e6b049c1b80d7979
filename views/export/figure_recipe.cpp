// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/export/figure_recipe.h"

#include "engine/base/error.h"
#include "engine/base/export_file.h"
#include "engine/base/file_text.h"
#include "engine/catalog/catalog.h"
#include "engine/library/library_trash.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/words/error_text.h"

#include <QCoreApplication>
#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>

namespace ringside {

namespace {

constexpr qint64 largestFile = 16 << 20; ///< bytes; a recipe has some 500

struct FigureRecipeText {
    Q_DECLARE_TR_FUNCTIONS(FigureRecipe)
};

QJsonArray comparedToJson(const std::vector<RunToCompare>& runs) {
    QJsonArray list;
    for (const RunToCompare& run : runs) {
        const std::string_view id = architecture(run.architecture).id;
        list << QJsonObject{
            {QStringLiteral("architecture"), QString::fromUtf8(id.data(), qsizetype(id.size()))},
            {QStringLiteral("workers"), run.workers}};
    }
    return list;
}

std::vector<RunToCompare> comparedFromJson(const QJsonArray& list) {
    std::vector<RunToCompare> runs;
    for (const QJsonValue& value : list)
        for (const Architecture& kind : catalog())
            if (value[QStringLiteral("architecture")].toString().toStdString() == kind.id)
                runs.push_back({kind.kind, value[QStringLiteral("workers")].toInt()});
    return runs;
}

QJsonValue architecturesToJson(const std::optional<std::vector<ArchitectureKind>>& kinds) {
    if (!kinds)
        return QStringLiteral("relevant");
    QJsonArray list;
    for (const ArchitectureKind kind : *kinds) {
        const std::string_view id = architecture(kind).id;
        list << QString::fromUtf8(id.data(), qsizetype(id.size()));
    }
    return list;
}

std::optional<std::vector<ArchitectureKind>> architecturesFromJson(const QJsonValue& value) {
    if (!value.isArray())
        return std::nullopt;
    std::vector<ArchitectureKind> kinds;
    for (const QJsonValue& id : value.toArray())
        for (const Architecture& kind : catalog())
            if (id.toString().toStdString() == kind.id)
                kinds.push_back(kind.kind);
    return kinds;
}

QJsonArray curvesToJson(const std::vector<ScenarioRequest>& curves) {
    QJsonArray list;
    for (const ScenarioRequest& curve : curves)
        list << QString::fromStdString(curve.toText());
    return list;
}

/// Throws ScenarioError.
ScenarioRequest curveFromJson(const QJsonValue& text) {
    ScenarioRequest request = ScenarioRequest::fromText(text.toString().toStdString());
    if (const std::vector<Fault> errors = request.adapted().errors; !errors.empty())
        throw ScenarioError(errors);
    return request;
}

} // namespace

QJsonObject recipeToJson(const FigureRecipe& recipe) {
    const ChartChoice& choice = recipe.choice;
    return {{QStringLiteral("ringside_figure"), 1}, {QStringLiteral("name"), recipe.name},
        {QStringLiteral("chart"), QLatin1String(chartInfo(recipe.chart).id)},
        {QStringLiteral("clock"),
            choice.clock == LearningClock::Seconds ? QStringLiteral("seconds")
                                                   : QStringLiteral("epochs")},
        {QStringLiteral("throughput"),
            choice.throughput == ThroughputUnit::Samples ? QStringLiteral("samples")
                                                         : QStringLiteral("rounds")},
        {QStringLiteral("compared"), comparedToJson(choice.compared)},
        {QStringLiteral("architectures"), architecturesToJson(choice.architectures)},
        {QStringLiteral("curves"), curvesToJson(choice.requests.curves)},
        {QStringLiteral("baseline"),
            choice.requests.faint ? QString::fromStdString(choice.requests.faint->toText())
                                  : QJsonValue()},
        {QStringLiteral("equation"), choice.equation},
        {QStringLiteral("steps"),
            recipe.steps
                ? QJsonArray{qint64(recipe.steps->first + 1), qint64(recipe.steps->last + 1)}
                : QJsonArray()},
        {QStringLiteral("language"), recipe.language},
        {QStringLiteral("style"), styleToJson(recipe.style)}};
}

FigureRecipe recipeFromJson(const QJsonObject& json, QString* fault) {
    FigureRecipe recipe;
    if (json[QStringLiteral("ringside_figure")].toInt() != 1)
        *fault = FigureRecipeText::tr("This is not a figure recipe (saved export settings): the "
                                      "field ringside_figure must be 1");
    recipe.name = json[QStringLiteral("name")].toString();
    const QString chart = json[QStringLiteral("chart")].toString();
    if (const auto kind = chartFromId(chart))
        recipe.chart = *kind;
    else if (fault->isEmpty())
        *fault = FigureRecipeText::tr("chart: unknown chart \"%1\"").arg(chart);
    recipe.choice.clock = json[QStringLiteral("clock")] == QStringLiteral("epochs")
        ? LearningClock::Epochs
        : LearningClock::Seconds;
    recipe.choice.throughput = json[QStringLiteral("throughput")] == QStringLiteral("rounds")
        ? ThroughputUnit::Rounds
        : ThroughputUnit::Samples;
    recipe.choice.compared = comparedFromJson(json[QStringLiteral("compared")].toArray());
    recipe.choice.architectures = architecturesFromJson(json[QStringLiteral("architectures")]);
    recipe.choice.equation = json[QStringLiteral("equation")].toBool(true);
    try {
        for (const QJsonValue curve : json[QStringLiteral("curves")].toArray())
            recipe.choice.requests.curves.push_back(curveFromJson(curve));
        if (const QJsonValue baseline = json[QStringLiteral("baseline")]; baseline.isString())
            recipe.choice.requests.faint = curveFromJson(baseline);
    } catch (const ScenarioError& error) {
        if (fault->isEmpty())
            *fault = QStringLiteral("curves: ") + errorText(error);
    }
    const QJsonValue steps = json[QStringLiteral("steps")];
    if (const Step first = steps[0].toInteger(), last = steps[1].toInteger();
        first > 0 && last >= first)
        recipe.steps = {first - 1, last - 1};
    recipe.language = json[QStringLiteral("language")].toString();
    QString styleFault;
    recipe.style = styleFromJson(json[QStringLiteral("style")].toObject(), &styleFault);
    if (fault->isEmpty() && !styleFault.isEmpty())
        *fault = QStringLiteral("style.") + styleFault;
    return recipe;
}

QString recipeFile(const QString& runFile) {
    return QString::fromStdString(figuresFile(runFile.toStdString()));
}

std::vector<FigureRecipe> recipesOf(const QString& runFile, QString* fault) {
    QFile file(recipeFile(runFile));
    if (!file.exists())
        return {};
    QJsonDocument document;
    try {
        const std::string text = fileText(file.fileName().toStdString(), largestFile);
        if (text.find_first_not_of(" \t\r\n") == text.npos) {
            *fault = FigureRecipeText::tr(
                "The figure list %1 is empty. Delete the file to start a new list.")
                         .arg(file.fileName());
            return {};
        }
        document
            = QJsonDocument::fromJson(QByteArray::fromStdString(jsonText(parseUserJson(text))));
    } catch (const FileError& failure) {
        *fault = errorText(failure);
        return {};
    } catch (const ScenarioError& failure) {
        *fault = FigureRecipeText::tr("%1 is not a figure list. %2")
                     .arg(file.fileName(), errorText(failure));
        return {};
    }
    if (!document.isArray()) {
        *fault = FigureRecipeText::tr("%1 is not a figure list: expected a JSON array.")
                     .arg(file.fileName());
        return {};
    }
    std::vector<FigureRecipe> recipes;
    for (const QJsonValue& value : document.array()) {
        QString recipeFault;
        FigureRecipe recipe = recipeFromJson(value.toObject(), &recipeFault);
        if (recipeFault.isEmpty())
            recipes.push_back(std::move(recipe));
        else if (fault->isEmpty())
            *fault = FigureRecipeText::tr("%1, figure %2: %3.")
                         .arg(file.fileName())
                         .arg(recipes.size() + 1)
                         .arg(recipeFault);
    }
    return recipes;
}

QString keepRecipe(const QString& runFile, const FigureRecipe& recipe) {
    QString fault;
    std::vector<FigureRecipe> recipes = recipesOf(runFile, &fault);
    if (!fault.isEmpty())
        return fault;
    std::erase_if(recipes, [&](const FigureRecipe& known) { return known.name == recipe.name; });
    recipes.push_back(recipe);
    QJsonArray list;
    for (const FigureRecipe& kept : recipes)
        list << recipeToJson(kept);
    const Phrase failure = failureToWrite(recipeFile(runFile).toStdString(),
        QJsonDocument(list).toJson().toStdString(), Links::Replace);
    return failure.empty() ? QString()
                           : FigureRecipeText::tr("Cannot save the figure's export settings: %1")
                                 .arg(errorText(failure));
}

} // namespace ringside
