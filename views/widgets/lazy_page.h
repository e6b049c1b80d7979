// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/widgets/enlarge_area.h"

#include <QLayout>
#include <QScrollArea>

#include <functional>
#include <memory>

namespace ringside {

/// A tab page whose content is created when it is first needed, which keeps start-up fast.
/// It scrolls in a window that is too small, and its panels can be enlarged.
template <typename Content>
class LazyPage : public QScrollArea {
public:
    explicit LazyPage(std::function<Content*()> create)
        : m_create(std::move(create)) {
        setWidgetResizable(true);
        setFrameShape(QFrame::NoFrame);
        setFocusPolicy(Qt::NoFocus);
    }

    Content& content() {
        while (m_step < 2)
            preloadStep();
        return *m_content;
    }
    /// Does the next part of the work of showing the page for the first time: creating it, applying
    /// the style sheet, polishing, layout, or filling the glyph caches. False if none is left.
    bool preloadStep() {
        switch (m_step++) {
        case 0:
            m_content = m_create();
            m_detached.reset(m_content);
            return true;
        case 1:
            setWidget(new EnlargeArea(m_detached.release()));
            return true;
        case 2:
            m_content->ensurePolished();
            return true;
        case 3:
            widget()->layout()->activate();
            return true;
        case 4:
            if (!isVisible())
                m_content->grab();
            return false;
        default:
            return false;
        }
    }
    /// The content, or null if it has not been created yet.
    Content* existing() const { return m_content; }

protected:
    void showEvent(QShowEvent* event) override {
        content();
        QScrollArea::showEvent(event);
    }

private:
    std::function<Content*()> m_create;
    Content* m_content = nullptr;
    std::unique_ptr<QWidget> m_detached; ///< owns the content until the page does
    int m_step = 0;
};

} // namespace ringside
