// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/theme/styled_window.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QStyle>

#include <algorithm>
#include <utility>

namespace ringside {

namespace {

constexpr int sliceMs = 20, pauseMs = 2;

template <typename Entry, typename Predicate>
std::deque<Entry> takeIf(std::deque<Entry>& entries, Predicate predicate) {
    std::deque<Entry> taken;
    std::ranges::copy_if(entries, std::back_inserter(taken), predicate);
    std::erase_if(entries, predicate);
    return taken;
}

void repolish(QWidget* widget) {
    widget->style()->polish(widget);
    QEvent change(QEvent::StyleChange);
    QCoreApplication::sendEvent(widget, &change);
}

} // namespace

StyledWindow::StyledWindow() {
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &StyledWindow::continueRestyling);
}

void StyledWindow::restyle(const QString& sheet) {
    if (sheet + m_extraRules == m_sheet)
        return;
    m_sheet = sheet + m_extraRules;
    m_stale.clear();
    if (!isVisible() || styleSheet().isEmpty())
        return setStyleSheet(m_sheet);
    repolish(this);
    for (QWidget* widget : findChildren<QWidget*>())
        if (widget->testAttribute(Qt::WA_WState_Polished))
            m_stale.emplace_back(widget);
    if (!m_collectsChanges)
        restyleVisible();
    m_delaysPaint = true;
    m_timer.start(pauseMs);
}

void StyledWindow::restyleOnce(const std::function<void()>& changes) {
    m_collectsChanges = true;
    changes();
    m_collectsChanges = false;
    restyleVisible();
}

void StyledWindow::setExtraRules(const QString& rules) {
    restyle(m_sheet.chopped(std::exchange(m_extraRules, rules).size()));
}

void StyledWindow::restyleVisible() {
    const auto isVisible = [](QObject* object) {
        return object && object->isWidgetType() && static_cast<QWidget*>(object)->isVisible();
    };
    for (const QPointer<QWidget>& widget : takeIf(m_stale, isVisible))
        if (widget)
            repolish(widget);
    for (const auto& [context, task] :
        takeIf(m_tasks, [&](const auto& entry) { return isVisible(entry.first); }))
        if (context)
            task();
}

void StyledWindow::afterRestyling(QObject* context, std::function<void()> task) {
    if (m_stale.empty() && m_tasks.empty())
        return task();
    m_tasks.emplace_back(context, std::move(task));
}

bool StyledWindow::event(QEvent* event) {
    if (event->type() == QEvent::UpdateRequest) {
        restyleVisible(); // pages that were shown meanwhile
        if (m_delaysPaint)
            return true;
    }
    return QMainWindow::event(event);
}

void StyledWindow::continueRestyling() {
    if (std::exchange(m_delaysPaint, false)) {
        QCoreApplication::postEvent(this, new QEvent(QEvent::UpdateRequest));
        return m_timer.start(pauseMs);
    }
    QElapsedTimer clock;
    clock.start();
    while (!m_stale.empty() && !clock.hasExpired(sliceMs)) {
        QWidget* widget = m_stale.front();
        m_stale.pop_front();
        if (widget)
            repolish(widget);
    }
    while (m_stale.empty() && !m_tasks.empty() && !clock.hasExpired(sliceMs)) {
        const auto [context, task] = std::move(m_tasks.front());
        m_tasks.pop_front();
        if (context)
            task();
    }
    if (!m_stale.empty() || !m_tasks.empty())
        m_timer.start(pauseMs);
}

} // namespace ringside
