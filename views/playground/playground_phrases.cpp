// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/playground/playground_phrases.h"

#include "views/portable/lesson/lesson_parts.h"
#include "views/portable/page/page_text.h"

namespace ringside {

namespace {

constexpr std::pair<const char*, const char*> ownPhrases[]{
    {"playground", QT_TRANSLATE_NOOP("Playground", "Playground")},

    {"lessons", QT_TRANSLATE_NOOP("Playground", "Lessons")},
    {"baseline", QT_TRANSLATE_NOOP("Playground", "Baseline")},
    {"language-list", QT_TRANSLATE_NOOP("Playground", "Language")},
    {"settings", QT_TRANSLATE_NOOP("Playground", "Scenario")},
    {"train", QT_TRANSLATE_NOOP("Playground", "Train")},
    {"cancel", QT_TRANSLATE_NOOP("Playground", "Cancel")},
    {"training", QT_TRANSLATE_NOOP("Playground", "Training …")},
    {"compare", QT_TRANSLATE_NOOP("Playground", "Compare")},
    {"compare-tip",
        QT_TRANSLATE_NOOP("Playground", "Keep this scenario as A and change a copy, B")},
    {"edited", QT_TRANSLATE_NOOP("Playground", "Edit:")},
    {"files", QT_TRANSLATE_NOOP("Playground", "Files and more")},
    {"open", QT_TRANSLATE_NOOP("Playground", "Open a scenario file")},
    {"copy-link", QT_TRANSLATE_NOOP("Playground", "Copy the link")},
    {"set-field", QT_TRANSLATE_NOOP("Playground", "Set any field, such as training.epochs=5")},
    {"set", QT_TRANSLATE_NOOP("Playground", "Set")},
    {"svg-animation", QT_TRANSLATE_NOOP("Playground", "Animation as SVG")},
    {"svg-timeline", QT_TRANSLATE_NOOP("Playground", "Timeline as SVG")},
    {"svg-schedule", QT_TRANSLATE_NOOP("Playground", "Schedule as SVG")},
    {"no-schedule",
        QT_TRANSLATE_NOOP("Playground", "Only pipeline and tensor parallelism have a schedule.")},
    {"svg-chart", QT_TRANSLATE_NOOP("Playground", "Save as SVG")},
    {"csv-epochs", QT_TRANSLATE_NOOP("Playground", "Epochs as CSV")},
    {"csv-nodes", QT_TRANSLATE_NOOP("Playground", "Nodes as CSV")},
    {"intro",
        QT_TRANSLATE_NOOP(
            "Playground", "See how several computers train one neural network, and who waits.")},
    {"suggestion", QT_TRANSLATE_NOOP("Playground", "Try it: tap a worker to slow it down.")},
    {"why", QT_TRANSLATE_NOOP("Playground", "Why?")},
    {"details", QT_TRANSLATE_NOOP("Playground", "Details")},
    {"close", QT_TRANSLATE_NOOP("Playground", "Close")},
    {"tried", QT_TRANSLATE_NOOP("Playground", "Tried")},
    {"compare-two", QT_TRANSLATE_NOOP("Playground", "Compare two")},
    {"compare-learning", QT_TRANSLATE_NOOP("Playground", "Compare what they learn")},
    {"waiting", QT_TRANSLATE_NOOP("Playground", "Time spent waiting")},
    {"curve", QT_TRANSLATE_NOOP("Playground", "What if")},
    {"no-link",
        QT_TRANSLATE_NOOP(
            "Playground", "This page is a local file. To share a scenario, save it.")},
    {"too-large",
        QT_TRANSLATE_NOOP("Playground", "%1 is too large for a scenario file (limit: 1 MiB).")},
    {"not-opened", QT_TRANSLATE_NOOP("Playground", "%1 was not opened.")},
    {"bad-link", QT_TRANSLATE_NOOP("Playground", "The scenario in this link cannot be shown.")},
    {"unchanged", QT_TRANSLATE_NOOP("Playground", "The scenario is unchanged.")},
    {"preparing", QT_TRANSLATE_NOOP("Playground", "Simulating the lesson's runs …")},
    {"simulating", QT_TRANSLATE_NOOP("Playground", "Simulating …")},
    {"explore", QT_TRANSLATE_NOOP("Playground", "Change this run in the playground")},
    {"kept",
        QT_TRANSLATE_NOOP("Playground",
            "This browser keeps your answers to all lessons. The file that you save contains them "
            "all.")},
    {"forget", QT_TRANSLATE_NOOP("Playground", "Delete my answers")},
    {"forget-question",
        QT_TRANSLATE_NOOP("Playground", "Delete the answers to all lessons from this browser?")},
    {"crashed",
        QT_TRANSLATE_NOOP(
            "Playground", "The simulation stopped unexpectedly. Try a smaller scenario.")},
    {"about-playground",
        QT_TRANSLATE_NOOP("Playground",
            "Ringside %1 is free software under the GNU General Public License, version 3 or "
            "later. This page runs its engine in your browser and makes no network requests. The "
            "images are from Fashion-MNIST (Zalando SE, MIT licence).")},
    {"licences", QT_TRANSLATE_NOOP("Playground", "Licences")},
};

} // namespace

PagePhrases playgroundPhrases() {
    PagePhrases phrases = pagePhrases();
    phrases.merge(lessonPhrases());
    for (const auto& [name, text] : ownPhrases)
        phrases[name] = PlaygroundText::tr(text);
    return phrases;
}

} // namespace ringside
