// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/hall/audience_keys.h"

#include "views/widgets/screen_room.h"

#include <QKeyEvent>

#include <algorithm>
#include <utility>

namespace ringside {

AudienceKeys::AudienceKeys(Lecture& lecture, HallView* view)
    : QObject(view)
    , m_lecture(lecture)
    , m_view(view) {
    view->installEventFilter(this);
    connect(&lecture, &Lecture::changed, this, &AudienceKeys::refresh);
}

bool AudienceKeys::eventFilter(QObject*, QEvent* event) {
    if (event->type() == QEvent::MouseButtonPress) {
        const bool back = static_cast<QMouseEvent*>(event)->button() == Qt::RightButton;
        back ? m_lecture.goBack() : m_lecture.goOn();
        return true;
    }
    if (event->type() != QEvent::KeyPress)
        return false;
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key >= Qt::Key_0 && key <= Qt::Key_9 && m_lecture.place().step() == LessonStep::Question
        && !m_lecture.answers().empty())
        m_lecture.goOn(); // the first digit starts the vote
    return isVoting() && type(key);
}

bool AudienceKeys::isVoting() const {
    const LessonPlace& place = m_lecture.place();
    return m_answer < m_lecture.answers().size() && !place.isAnswered()
        && (place.step() == LessonStep::Hands || place.step() == LessonStep::Transfer);
}

bool AudienceKeys::type(int key) {
    if (key >= Qt::Key_0 && key <= Qt::Key_9) {
        m_count = std::min(10 * m_count + key - Qt::Key_0, 9999);
        m_lecture.setHands(m_answer, m_count);
    } else if (key == Qt::Key_Backspace) {
        m_count = m_lecture.answers()[m_answer].hands / 10;
        m_lecture.setHands(m_answer, m_count);
    } else if (key == Qt::Key_Return || key == Qt::Key_Enter) {
        m_answer = (m_answer + 1) % m_lecture.answers().size();
        m_count = 0;
        refresh();
    } else if (key == Qt::Key_V) {
        m_answer = 0;
        m_count = 0;
        m_lecture.voteAgain();
    } else {
        return false;
    }
    return true;
}

void AudienceKeys::refresh() {
    if (std::exchange(m_place, m_lecture.place()) != m_lecture.place()) {
        m_answer = 0;
        m_count = 0;
    }
    QStringList hints;
    if (isVoting())
        hints << tr("Votes for %1: type the count, then Enter")
                     .arg(m_lecture.answers()[m_answer].letter)
              << tr("V: vote again");
    if (isVoting() || m_place.step() == LessonStep::Situation)
        hints << tr("Page Down: next");
    if (m_place.isEnd() && !m_lecture.source().next().isNone())
        hints << tr("Page Down: next lesson");
    if (m_place.isEnd() || !hints.isEmpty())
        hints << tr("Esc: presenter console");
    m_view->setFooter(screenBeside(*m_view) ? QString() : hints.join(QStringLiteral("   ·   ")));
}

} // namespace ringside
