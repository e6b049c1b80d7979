// SPDX-License-Identifier: GPL-3.0-or-later
// What is to be clicked, the reason behind it, and the experiment that turns the result round.
#include "engine/scenario/workload.h"
#include "views/lesson/disc_icon.h"
#include "views/lesson/lesson_controls.h"
#include "views/lesson/lesson_window.h"
#include "views/lesson/run_panels.h"
#include "views/widgets/plain_label.h"

#include <QLabel>
#include <QPushButton>
#include <QVBoxLayout>

namespace ringside {

/// Each link shows its place; what it means is said below it then.
void LessonWindow::addClues() {
    if (const Place first = lesson()->picture(Act::Why); !first.run.empty())
        look(first);
    if (m_controller.clues().empty())
        return;
    m_pageWidget->layout()->addWidget(plainLabel(tr("Inspect the run"), "secondary", this));
    for (std::size_t i = 0; i < m_controller.clues().size(); ++i) {
        m_clueButtons.push_back(
            quietButton(QString::fromStdString(m_controller.clues()[i].place.words),
                [this, i] { followClue(i); }));
        m_clueButtons.back()->setIconSize({discSize, discSize});
        m_clueTexts.push_back(
            plainLabel(unbroken(m_controller.clues()[i].explanation), "lessonText", this));
        m_clueTexts.back()->setWordWrap(true);
        m_pageWidget->layout()->addWidget(m_clueTexts.back());
    }
    if (m_seen.empty())
        m_pageWidget->layout()->addWidget(
            plainLabel(tr("Click an item to see its explanation."), "secondary", this));
}

/// The next one is ringed on the stage, too.
void LessonWindow::showClues() {
    std::size_t next = m_clueButtons.size();
    for (std::size_t i = m_clueButtons.size(); i-- > 0;)
        if (!m_seen.contains(i))
            next = i;
    for (std::size_t i = 0; i < m_clueButtons.size(); ++i) {
        const QString number = QString::number(i + 1);
        m_clueButtons[i]->setIcon(
            discIcon(number, m_theme, i == next ? m_theme.text : QColor(), devicePixelRatioF()));
        m_clueTexts[i]->setVisible(m_seen.contains(i));
    }
    const bool left = next < m_clueButtons.size();
    m_main->setText(left ? tr("Show me") : tr("Next"));

    const Place place = left ? m_controller.clues()[next].place : Place{};
    const bool here = place.run == m_shown.run && place.panel == m_shown.panel;
    m_panels->pointAt(here ? place : Place{}, QString::number(next + 1));
    showKeys(left ? tr("Tab and Enter: open an item. Page Down: show the next item.")
                  : tr("Page Down: next. Page Up: back."));
}

void LessonWindow::followClue(std::size_t clue) {
    if (clue >= m_clueButtons.size())
        return; // of a page that is gone
    m_seen.insert(clue);
    m_panels->pointAt({}, {});
    look(m_controller.clues()[clue].place);
    showClues();
    leadTo(leadingControl());
}

/// False when there is none left to follow on this page.
bool LessonWindow::followNextClue() {
    for (std::size_t i = 0; i < m_clueButtons.size(); ++i)
        if (!m_seen.contains(i)) {
            followClue(i);
            return true;
        }
    return false;
}

/// The reason comes when all that shows it has been seen.
void LessonWindow::showWhy() {
    hideRight();
    if (m_seen.size() < m_controller.clues().size()) {
        showProgress(0.3);
        headline(tr("What explains the result?"));
        addClues();
        m_looking = true;
    } else {
        showProgress(1);
        headline(lesson()->paragraphs(Act::Why).value(0));
        paragraphs(lesson()->paragraphs(Act::Why).mid(1));
        const Place picture = lesson()->picture(Act::Why);
        if (!picture.run.empty())
            look(picture);
    }
    button(tr("Next"));
    showClues();
}

/// What the experiment gives beside what was known, and the learner's own tries.
void LessonWindow::showFlip() {
    showProgress(0.5);
    headline(lesson()->paragraphs(Act::Flip).value(0));
    paragraphs(lesson()->paragraphs(Act::Flip).mid(1));
    hideRight();
    showTries();
    addControls();
    if (const Place picture = lesson()->picture(Act::Flip); !picture.run.empty())
        look(picture);
    button(tr("Next"));
    showKeys(tr("Page Down: next. Page Up: back."));
}

/// The settings that the act opens.
void LessonWindow::addControls() {
    const ComparedRuns& compared = *m_controller.compared();
    if (compared.controls().empty())
        return;
    auto* controls = new LessonControls(compared);
    connect(controls, &LessonControls::edited, this, [this](const Scenario& scenario) {
        m_controller.simulateTry(scenario, m_panels->parentWidget()->isVisibleTo(this));
    });
    m_pageWidget->layout()->addWidget(controls);
    if (!supports(compared.scenario(), Capability::Training))
        return;
    quietButton(tr("Run with real processes"), [this] {
        m_panels->parentWidget()->show();
        m_note->clear();
        m_controller.runTry();
    });
}

/// The panel in which a try is shown. The act's selection in it may not exist in another run.
Place LessonWindow::triedPicture() const {
    const Place picture = lesson()->picture(place().act(), place().isAnswered());
    return {.panel = picture.panel.empty() || picture.panel == "collectives" ? "stage"
            : picture.panel == "classes" ? "accuracy" // it shows only the lesson's own runs
                                         : picture.panel};
}

void LessonWindow::showTries() {
    m_chart->setPicture(m_controller.compared()->picture());
    m_chart->setLocked(true);
    m_chart->parentWidget()->setVisible(!m_controller.compared()->empty());
    if (m_answer)
        showOwnAnswer();
}

} // namespace ringside
