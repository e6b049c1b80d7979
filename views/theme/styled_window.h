// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QMainWindow>
#include <QPointer>
#include <QTimer>

#include <deque>
#include <functional>

namespace ringside {

/// A window whose style sheet changes without a stall. setStyleSheet() restyles every descendant
/// twice; this restyles the visible ones once, and the hidden ones between later events.
class StyledWindow : public QMainWindow {
    Q_OBJECT
    // Qt's style reads the sheet through this property, so it can change without setStyleSheet().
    Q_PROPERTY(QString styleSheet READ currentStyleSheet)
public:
    StyledWindow();

    QString currentStyleSheet() const { return m_sheet; }
    void restyle(const QString& sheet);
    /// They follow whatever restyle() is given.
    void setExtraRules(const QString& rules);
    /// Applies all changes of style that the function makes in one pass.
    void restyleOnce(const std::function<void()>& changes);
    /// Runs `task` when every widget has the current style, unless `context` is gone by then. If it
    /// is a widget, showing it runs the task at the next paint.
    void afterRestyling(QObject* context, std::function<void()> task);

protected:
    bool event(QEvent* event) override;

private:
    void restyleVisible();
    void continueRestyling();

    QString m_sheet, m_extraRules;
    bool m_delaysPaint = false; ///< so that restyling and painting are separate pauses
    std::deque<QPointer<QWidget>> m_stale;
    std::deque<std::pair<QPointer<QObject>, std::function<void()>>> m_tasks;
    QTimer m_timer;
    bool m_collectsChanges = false;
};

} // namespace ringside
