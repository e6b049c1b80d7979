// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/focus_order.h"

#include <QLayout>

#include <algorithm>
#include <tuple>

namespace ringside {

namespace {

void collectLayoutWidgets(const QLayout* layout, QWidgetList& widgets) {
    for (int index = 0; layout && layout->itemAt(index); ++index) {
        QLayoutItem* item = layout->itemAt(index);
        if (item->widget())
            widgets << item->widget();
        else
            collectLayoutWidgets(item->layout(), widgets);
    }
}

} // namespace

QWidgetList controlsInLayoutOrder(QWidget* root) {
    QWidgetList controls, children;
    if ((root->focusPolicy() & Qt::TabFocus) && !root->focusProxy())
        controls << root;
    collectLayoutWidgets(root->layout(), children);
    // Splitters, scroll areas and tab widgets place their children without a layout.
    QWidgetList others = root->findChildren<QWidget*>(Qt::FindDirectChildrenOnly);
    others.removeIf([&children](QWidget* child) { return children.contains(child); });
    std::ranges::stable_sort(others, {}, [](const QWidget* child) {
        return std::tuple(!child->property("isPopover").toBool(), child->y(), child->x());
    });
    for (QWidget* child : children + others)
        if (child->isVisible() && child->isEnabled() && !child->isWindow())
            controls += controlsInLayoutOrder(child);
    return controls;
}

void focusFirstControl(QWidget* page) {
    if (page->isAncestorOf(page->window()->focusWidget()))
        return;
    if (QWidget* first = page->focusProxy() ? page : controlsInLayoutOrder(page).value(0))
        first->setFocus();
}

} // namespace ringside
