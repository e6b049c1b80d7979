// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/hall/lecture.h"

namespace ringside {

/// Takes vote counts that are typed on the audience screen, and names the keys in its footer when
/// the console is hidden behind it.
class AudienceKeys : public QObject {
    Q_OBJECT
public:
    /// `view` becomes the parent. `lecture` must outlive it.
    AudienceKeys(Lecture& lecture, HallView* view);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    bool isVoting() const;
    bool type(int key);
    void refresh();

    Lecture& m_lecture;
    HallView* m_view;
    LessonPlace m_place;
    std::size_t m_answer = 0; ///< whose votes are being typed
    int m_count = 0;
};

} // namespace ringside
