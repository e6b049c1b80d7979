// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QTimer>

#include <deque>
#include <functional>

namespace ringside {

/// Builds hidden pages in short steps after start-up, so that opening one does not stall the GUI.
/// A page that is opened earlier completes itself.
class Preloader {
public:
    Preloader();
    /// `step` is called until it returns false. Each call should take less than a frame or two.
    void add(std::function<bool()> step) { m_steps.push_back(std::move(step)); }
    template <typename Page>
    void addPage(Page* page) {
        add([page] { return page->preloadStep(); });
    }
    void start() { m_timer.start(); }
    bool isDone() const { return m_steps.empty(); }

private:
    void runStep();

    std::deque<std::function<bool()>> m_steps;
    QTimer m_timer;
};

} // namespace ringside
