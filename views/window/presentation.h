// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/window/workbench.h"

class QScreen;

namespace ringside {

class HallView;
class LectureView;
class RunPage;

/// Presentation mode: the lecture view in full screen, and a larger font on the other tabs. With a
/// second screen, that one shows the animation and the epoch time instead.
class Presentation : public QObject {
    Q_OBJECT
public:
    Presentation(Workbench& bench, RunPage* page, LectureView* lecture);

    void set(bool on);
    bool isOn() const { return m_on; }

private:
    void toggle(bool on);
    void applyWindowState();
    bool hasAudience() const;
    void showAudience(QScreen* screen);
    void refreshAudience();

    Workbench& m_bench;

    RunPage* m_page;
    LectureView* m_lecture;
    QAction* m_action;

    HallView* m_audience = nullptr; ///< of the run on screen
    bool m_on = false;
};

} // namespace ringside
