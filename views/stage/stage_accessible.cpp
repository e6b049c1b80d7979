// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/stage_accessible.h"

#include "engine/words/catalog_words.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/stage/stage_facts.h"
#include "views/stage/stage_view.h"

#include <QPointer>
#include <QWindow>

namespace ringside {

namespace {

/// One node's card.
class NodeAccessible : public QAccessibleInterface {
public:
    NodeAccessible(StageView* stage, int place)
        : m_stage(stage)
        , m_place(place) { }

    int place() const { return m_place; }
    bool isValid() const override {
        return m_stage && std::size_t(m_place) < m_stage->frame().nodes.size();
    }
    QObject* object() const override { return nullptr; }
    QWindow* window() const override {
        return m_stage ? m_stage->window()->windowHandle() : nullptr;
    }
    QAccessibleInterface* parent() const override {
        return QAccessible::queryAccessibleInterface(m_stage);
    }
    QAccessibleInterface* child(int) const override { return nullptr; }
    QAccessibleInterface* childAt(int, int) const override { return nullptr; }
    int childCount() const override { return 0; }
    int indexOfChild(const QAccessibleInterface*) const override { return -1; }
    QAccessible::Role role() const override { return QAccessible::ListItem; }
    QAccessible::State state() const override {
        QAccessible::State state;
        state.selectable = state.focusable = true;
        state.selected = isValid() && m_stage->selectedNode() == m_place;
        state.focused = state.selected && m_stage->hasFocus();
        return state;
    }
    QRect rect() const override {
        if (!isValid())
            return {};
        const QRect card = m_stage->cardOf(m_place).toRect();
        return {m_stage->mapToGlobal(card.topLeft()), card.size()};
    }
    QString text(QAccessible::Text kind) const override {
        if (!isValid())
            return {};
        if (kind == QAccessible::Name)
            return capital(longName(m_place, m_stage->workers()));
        return kind == QAccessible::Description || kind == QAccessible::Value
            ? nodeInWords(m_stage->frame().nodes[std::size_t(m_place)])
            : QString();
    }
    void setText(QAccessible::Text, const QString&) override { }

private:
    QPointer<StageView> m_stage;
    int m_place;
};

QAccessibleInterface* stageInterface(const QString& className, QObject* object) {
    return className == QLatin1String(StageView::staticMetaObject.className())
        ? new StageAccessible(static_cast<StageView*>(object))
        : nullptr;
}

} // namespace

StageAccessible::StageAccessible(StageView* stage)
    : PaintedAccessible(stage, {QAccessible::List, [stage] { return stage->description(); }}) { }

StageAccessible::~StageAccessible() {
    for (const auto& [place, id] : m_nodes)
        QAccessible::deleteAccessibleInterface(id);
}

void StageAccessible::install() {
    QAccessible::installFactory(stageInterface);
}

void StageAccessible::tellSelected(StageView* stage) {
    const Rank node = stage->selectedNode();
    if (node == noRank || !stage->hasFocus())
        return;
    QAccessibleEvent event(stage, QAccessible::Focus);
    event.setChild(node);
    QAccessible::updateAccessibility(&event);
}

void StageAccessible::speakHop(StageView* stage) {
    const StageFrame& frame = stage->frame();
    const QString title = titleOf(frame), hop = frame.hop.isEmpty() ? frame.step : frame.hop;
    speak(stage, title.contains(hop) ? title : QStringLiteral("%1 (%2)").arg(title, hop));
}

const StageView& StageAccessible::stage() const {
    return *static_cast<const StageView*>(widget());
}

int StageAccessible::childCount() const {
    return int(stage().frame().nodes.size());
}

QAccessibleInterface* StageAccessible::child(int index) const {
    if (index < 0 || index >= childCount())
        return nullptr;
    const auto [node, isNew] = m_nodes.try_emplace(index, 0);
    if (isNew)
        node->second = QAccessible::registerAccessibleInterface(
            new NodeAccessible(static_cast<StageView*>(widget()), index));
    return QAccessible::accessibleInterface(node->second);
}

int StageAccessible::indexOfChild(const QAccessibleInterface* child) const {
    const auto* node = dynamic_cast<const NodeAccessible*>(child);
    return node ? node->place() : -1;
}

QAccessibleInterface* StageAccessible::childAt(int x, int y) const {
    for (int index = 0; index < childCount(); ++index)
        if (QAccessibleInterface* node = child(index); node->rect().contains(x, y))
            return node;
    return nullptr;
}

QAccessibleInterface* StageAccessible::focusChild() const {
    return widget()->hasFocus() ? child(stage().selectedNode()) : nullptr;
}

} // namespace ringside
