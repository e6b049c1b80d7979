// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/presenter_remote.h"

#include "views/window/compare_tab.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QComboBox>
#include <QGraphicsView>
#include <QKeyEvent>
#include <QScrollArea>
#include <QSlider>

namespace ringside {

namespace {

bool scrollsByPage(const QWidget* widget) {
    return qobject_cast<const QAbstractScrollArea*>(widget)
        && !qobject_cast<const QGraphicsView*>(widget)
        && !qobject_cast<const QScrollArea*>(widget); // text or a list
}

bool editsSetting(const QWidget* widget) {
    return qobject_cast<const QComboBox*>(widget) || qobject_cast<const QAbstractSpinBox*>(widget)
        || qobject_cast<const QSlider*>(widget);
}

} // namespace

PresenterRemote::PresenterRemote(Workbench& bench, CompareTab* compare)
    : QObject(bench.window)
    , m_bench(bench)
    , m_compare(compare) {
    QApplication::instance()->installEventFilter(this);
}

bool PresenterRemote::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::KeyPress)
        return false;
    const auto* key = static_cast<const QKeyEvent*>(event);
    const auto* widget = qobject_cast<const QWidget*>(watched);
    if ((key->key() != Qt::Key_PageDown && key->key() != Qt::Key_PageUp)
        || (key->modifiers() & ~Qt::KeypadModifier) || !widget || widget->window() != m_bench.window
        || scrollsByPage(widget))
        return false;
    const int direction = key->key() == Qt::Key_PageDown ? 1 : -1;
    const Tab tab = m_bench.tabs->current();
    if (tab == Tab::Run)
        m_bench.navigator->present(direction);
    else if (tab == Tab::Compare)
        m_compare->present(direction);
    return tab == Tab::Run || tab == Tab::Compare || (tab == Tab::WhatIf && editsSetting(widget));
}

} // namespace ringside
