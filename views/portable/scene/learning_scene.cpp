// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/scene/learning_scene.h"

#include "engine/answer/price_training.h"
#include "engine/scenario/architectures.h"
#include "engine/words/node_names.h"
#include "engine/words/number_text.h"

#include <algorithm>

namespace ringside {

namespace {

/// "Steps 449 to 480 of one run (seed 1, rate 0.4)"
QString stretchText(const LearningPicture& picture) {
    const Scenario& own = picture.scenarios[1];
    const ArchitectureKind kind = own.architecture.kind;
    const std::vector<CountedUpdate>& updates = picture.updates[1];
    return (updatesOnArrival(kind) ? LearningSceneText::tr("Updates %1 to %2 of one run (seed %3)")
            : isEager(kind)        ? LearningSceneText::tr("Rounds %1 to %2 of one run (seed %3)")
                                   : LearningSceneText::tr("Steps %1 to %2 of one run (seed %3)"))
        .arg(countText(updates.front().number), countText(updates.back().number),
            QString::number(own.seed));
}

QString countRangeText(const LearningPicture& picture, std::size_t side) {
    const auto count
        = [&picture](const CountedUpdate& update) { return update.model.answers[picture.focus]; };
    const auto [low, high] = std::ranges::minmax_element(picture.updates[side], {}, count);
    return LearningSceneText::tr("%1 to %2").arg(count(*low)).arg(count(*high));
}

} // namespace

QString NamedPicture::title() const {
    if (collectives)
        return LearningSceneText::tr("Seven collectives are the arrows between four tables");
    if (picture->kind == LearningPicture::Kind::Overshoot)
        return LearningSceneText::tr("Why a stale gradient overshoots");
    return picture->workers.empty() ? LearningSceneText::tr("What each model recognises")
                                    : LearningSceneText::tr("What each worker’s model recognises");
}

QString NamedPicture::description() const {
    if (collectives)
        return collectivesDescription(*collectives);
    const QString name = picture->classNames[qsizetype(picture->focus)];
    QStringList sentences{stretchText(*picture) + u'.'};
    if (picture->kind == LearningPicture::Kind::Overshoot)
        return (
            sentences << LearningSceneText::tr("The model answers “%1” for %2 test samples, and "
                                               "the baseline for %3. The true count is %4.")
                .arg(name, countRangeText(*picture, 1), countRangeText(*picture, 0),
                    countText(picture->classes[picture->focus].testSamples)))
            .join(u' ');
    const std::vector<CountedUpdate>& updates = picture->updates[1];
    const auto mean = [&updates](const auto& value) {
        double sum = 0;
        for (const CountedUpdate& update : updates)
            sum += value(update);
        return shareText(sum / double(updates.size()));
    };
    const PricePair<double> recalls = picture->meanRecall(picture->focus);
    sentences << LearningSceneText::tr("On average, the model answers %1 correctly, and the "
                                       "baseline %2. Of the class “%3”, they recognise %4 and %5.")
                     .arg(mean([&](const auto& one) { return picture->accuracy(one.model); }),
                         mean([&](const auto& one) {
                             return picture->accuracy(picture->baselineAt(one).model);
                         }),
                         name, shareText(recalls[1]), shareText(recalls[0]));
    for (std::size_t row = 0; row < picture->workers.size(); ++row)
        sentences
            << LearningSceneText::tr("%1 alone: %2.")
                   .arg(shortName(picture->workers[row], picture->scenarios[1].cluster.workers),
                       mean([&](const auto& one) { return picture->accuracy(one.replicas[row]); }));
    return sentences.join(u' ');
}

NamedPicture pictureOfAnswer(const SetupAnswer& answer) {
    if (!answer.price.learning || !answer.baseline)
        return {};
    return {answer.price.learning->picture, answer.baseline->name,
        {answer.baseline->colour, answer.own.colour}};
}

NamedPicture namedPicture(std::shared_ptr<const LearningPicture> picture) {
    if (picture->classes.empty())
        return {};
    const auto [baseline, own] = picture->scenarios;
    return {std::move(picture), baselineName(baseline, own),
        {colourOfBaseline(own, baseline), colourOfSetup(own)}};
}

LearningScene learningScene(const NamedPicture& named, const QSizeF& size, bool hasTitle) {
    constexpr double minWidth = 700, minHeight = 470, maxWidth = 1000, maxHeight = 580;
    constexpr double titleHeight = 30, footHeight = 20;
    const double scale = std::max(minWidth / size.width(), minHeight / size.height());
    LearningScene learning;
    StageScene& scene = learning.scene;
    scene.area = {
        0, 0, std::min(maxWidth, scale * size.width()), std::min(maxHeight, scale * size.height())};
    const QRectF room = scene.area.adjusted(12, 4, -12, -4);
    scene.textSize = 20;
    if (hasTitle)
        scene.text({room.topLeft(), QSizeF(room.width(), titleHeight)}, {named.title()},
            {Ink::Text, -1, true});
    scene.textSize = 16;
    if (named.collectives) {
        drawCollectivesScene(learning, *named.collectives, room.adjusted(0, titleHeight, 0, 0));
        return learning;
    }
    const LearningPicture& picture = *named.picture;
    QString stretch = stretchText(picture);
    if (const int all = picture.scenarios[1].cluster.workers;
        picture.kind == LearningPicture::Kind::Recognition && !picture.workers.empty()
        && std::ssize(picture.workers) < all)
        stretch += LearningSceneText::tr("; %1 of %2 workers").arg(picture.workers.size()).arg(all);
    if (picture.kind == LearningPicture::Kind::Recognition
        && std::ssize(picture.classes) > maxRecognitionClasses)
        stretch += LearningSceneText::tr("; %1 of %2 classes")
                       .arg(maxRecognitionClasses)
                       .arg(picture.classes.size());
    scene.text({room.left(), room.bottom() - footHeight, room.width(), footHeight}, {stretch},
        {Ink::Secondary, -1});
    (picture.kind == LearningPicture::Kind::Overshoot ? drawOvershootScene : drawRecognitionScene)(
        learning, named, room.adjusted(0, titleHeight, 0, -footHeight));
    return learning;
}

QString classImage(const LearningPicture& picture, std::size_t label) {
    const std::string& image = picture.classes[label].image;
    return QString::fromStdString(image.empty() ? "f" : image);
}

QStringList baselineLabels(const NamedPicture& named) {
    return {LearningSceneText::tr("Baseline: %1").arg(named.baseline),
        LearningSceneText::tr("Baseline")};
}

} // namespace ringside
