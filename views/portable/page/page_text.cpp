// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_text.h"

#include <QLocale>

namespace ringside {

namespace {

struct PagePhrase {
    const char* name;
    const char* text;
};

constexpr PagePhrase frameWords[]{
    {"language", QT_TRANSLATE_NOOP("PageText", "en")},
    {"stage", QT_TRANSLATE_NOOP("PageText", "Animation")},
    {"picture", QT_TRANSLATE_NOOP("PageText", "Picture")},
    {"network", QT_TRANSLATE_NOOP("PageText", "Network")},
    {"values", QT_TRANSLATE_NOOP("PageText", "Values")},
    {"playback", QT_TRANSLATE_NOOP("PageText", "Playback")},
    {"rounds", QT_TRANSLATE_NOOP("PageText", "Steps")},
    {"timeline", QT_TRANSLATE_NOOP("PageText", "Timeline")},
    {"schedule", QT_TRANSLATE_NOOP("PageText", "Schedule")},
    {"memory-over-time", QT_TRANSLATE_NOOP("PageText", "Memory over time")},
    {"charts", QT_TRANSLATE_NOOP("PageText", "Charts")},
    {"moments", QT_TRANSLATE_NOOP("PageText", "Bookmarks")},
    {"accuracy", QT_TRANSLATE_NOOP("PageText", "Test accuracy")},
    {"loss", QT_TRANSLATE_NOOP("PageText", "Test loss")},
    {"result", QT_TRANSLATE_NOOP("PageText", "Result")},
    {"epochs", QT_TRANSLATE_NOOP("PageText", "Epochs")},
    {"accuracy-tab", QT_TRANSLATE_NOOP("PageText", "Accuracy")},
    {"cluster-time", QT_TRANSLATE_NOOP("PageText", "Cluster time (s)")},
    {"panel", QT_TRANSLATE_NOOP("PageText", "Waiting and contributions per worker")},
    {"workers", QT_TRANSLATE_NOOP("PageText", "Workers")},
    {"one-step", QT_TRANSLATE_NOOP("PageText", "One step")},
    {"about", QT_TRANSLATE_NOOP("PageText", "About this run")},
    {"numbers", QT_TRANSLATE_NOOP("PageText", "Results per epoch and worker")},
    {"keys", QT_TRANSLATE_NOOP("PageText", "Keyboard shortcuts")},
    {"keys-scope",
        QT_TRANSLATE_NOOP("PageText",
            "Click the player or move to it with Tab to use these keys. A presentation remote "
            "works without that.")},
    {"again", QT_TRANSLATE_NOOP("PageText", "Open this run's scenario in Ringside")},
    {"again-how",
        QT_TRANSLATE_NOOP("PageText",
            "Drag this file onto the Ringside window, or use ringside-cli run FILE.html. The "
            "scenario as JSON:")},
    {"save", QT_TRANSLATE_NOOP("PageText", "Save the scenario")},
    {"link", QT_TRANSLATE_NOOP("PageText", "Copy a link to this moment")},
    {"no-scripts",
        QT_TRANSLATE_NOOP("PageText",
            "Scripts are disabled in this preview, so the animation repeats some moments of one "
            "step. To play "
            "the whole run, open the file in a browser. On an iPhone or iPad, the file must be "
            "served from a website.")},
};

constexpr PagePhrase playerWords[]{
    {"round", QT_TRANSLATE_NOOP("PageText", "Step %1")},
    {"of", QT_TRANSLATE_NOOP("PageText", "of %1, at %2")},
    {"span-one", QT_TRANSLATE_NOOP("PageText", "cluster time, step %1")},
    {"span", QT_TRANSLATE_NOOP("PageText", "cluster time, steps %1 to %2")},
    {"badge", QT_TRANSLATE_NOOP("PageText", "1 s on screen = %1")},
    {"epoch", QT_TRANSLATE_NOOP("PageText", "epoch %1")},
    {"over", QT_TRANSLATE_NOOP("PageText", "finished after %1")},
    {"dark", QT_TRANSLATE_NOOP("PageText", "Dark theme")},
    {"light", QT_TRANSLATE_NOOP("PageText", "Light theme")},
    {"play", QT_TRANSLATE_NOOP("PageText", "Play")},
    {"pause", QT_TRANSLATE_NOOP("PageText", "Pause")},
    {"back", QT_TRANSLATE_NOOP("PageText", "Previous hop")},
    {"on", QT_TRANSLATE_NOOP("PageText", "Next hop")},
    {"round-back", QT_TRANSLATE_NOOP("PageText", "Previous step")},
    {"round-on", QT_TRANSLATE_NOOP("PageText", "Next step")},
    {"repeat", QT_TRANSLATE_NOOP("PageText", "Repeat this step")},
    {"speed", QT_TRANSLATE_NOOP("PageText", "Speed")},
    {"space", QT_TRANSLATE_NOOP("PageText", "Space")},

    {"copied", QT_TRANSLATE_NOOP("PageText", "Link copied.")},
    {"old",
        QT_TRANSLATE_NOOP("PageText",
            "The animation requires a newer browser. The description and results are below.")},
};

/// Text alternatives of the timeline and the charts. The player fills in the values that it draws.
constexpr PagePhrase chartDescriptions[]{
    {"mean-times",
        QT_TRANSLATE_NOOP(
            "PageText", "On average, a worker computes for %1, sends for %2 and waits for %3.")},
    {"node-times",
        QT_TRANSLATE_NOOP("PageText", "%1 computes for %2, sends for %3 and waits for %4.")},
    {"longest-wait", QT_TRANSLATE_NOOP("PageText", "%1 waits longest: %2.")},
    {"straggler", QT_TRANSLATE_NOOP("PageText", "%1 is a straggler.")},
    {"learning-result", QT_TRANSLATE_NOOP("PageText", "From %1 at %2 to %3 at %4.")},
    {"epoch-result", QT_TRANSLATE_NOOP("PageText", "Epochs finished after %1: %2.")},
    {"timeline-keys",
        QT_TRANSLATE_NOOP("PageText",
            "The up and down arrow keys read the rows. The left and right arrow keys move by one "
            "hop.")},
};

} // namespace

PagePhrases pagePhrases() {
    PagePhrases phrases;
    for (const PagePhrase& phrase : frameWords)
        phrases[phrase.name] = PageText::tr(phrase.text);
    for (const PagePhrase& phrase : playerWords)
        phrases[phrase.name] = PageText::tr(phrase.text);
    for (const PagePhrase& phrase : chartDescriptions)
        phrases[phrase.name] = PageText::tr(phrase.text);
    phrases["decimal"] = QLocale().decimalPoint();
    phrases["thousands"] = QStringLiteral("%L1").arg(1000).mid(1).chopped(3); // what separates them
    return phrases;
}

} // namespace ringside
