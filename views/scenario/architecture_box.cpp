// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/scenario/architecture_box.h"

#include "engine/catalog/catalog.h"
#include "engine/setup/architecture_options.h"
#include "engine/words/catalog_words.h"
#include "views/theme/window_style.h"

#include <QListView>
#include <QRegularExpression>
#include <QStandardItemModel>

#include <algorithm>

namespace ringside {

namespace {

/// Typing finds an entry by any of its words, unless another entry starts that way.
class WordSearchModel : public QStandardItemModel {
public:
    using QStandardItemModel::QStandardItemModel;

    QModelIndexList match(const QModelIndex& start, int role, const QVariant& value, int hits,
        Qt::MatchFlags how) const override {
        if (role != Qt::DisplayRole || (how & Qt::MatchTypeMask) != Qt::MatchStartsWith)
            return QStandardItemModel::match(start, role, value, hits, how);
        for (const QString& anchor : {QStringLiteral("^"), QStringLiteral("\\b")}) {
            QModelIndexList found = QStandardItemModel::match(start, role,
                QString(anchor + QRegularExpression::escape(value.toString())), -1,
                Qt::MatchRegularExpression | Qt::MatchWrap);
            found.removeIf([](const QModelIndex& entry) {
                return !entry.flags().testFlag(Qt::ItemIsEnabled);
            });
            if (!found.isEmpty())
                return found.mid(0, hits);
        }
        return {};
    }
};

} // namespace

std::vector<ArchitectureGroup> architectureGroups() {
    using enum ArchitectureKind;
    std::vector<ArchitectureGroup> groups{{{}, {Ps, P2p, Ring, EagerSolo, EagerMajority}},
        {ArchitectureBox::tr("Other allreduce algorithms"),
            {P2pSharded, RecursiveDoubling, HalvingDoubling, Tree, Hierarchical}},
        {ArchitectureBox::tr("Less synchronization"), {EagerQuorum, PsAsync, Gossip, LocalSgd}},
        {ArchitectureBox::tr("Splitting the model"), {Sharded, Pipeline, Tensor}}};
    for (const Architecture& row : catalog())
        if (std::ranges::none_of(groups,
                [&](const auto& group) { return std::ranges::count(group.kinds, row.kind) > 0; }))
            groups[1].kinds.push_back(row.kind); // a further collective
    return groups;
}

ArchitectureBox::ArchitectureBox(QWidget* parent)
    : QComboBox(parent) {
    setAccessibleName(tr("Architecture"));
    setModel(new WordSearchModel(0, 1, this));
    for (const auto& [title, kinds] : architectureGroups()) {
        if (!title.isEmpty()) {
            insertSeparator(count());
            addItem(title);
            QFont bold;
            bold.setBold(true);
            setItemData(count() - 1, bold, Qt::FontRole);
            static_cast<QStandardItemModel*>(model())->item(count() - 1)->setFlags(Qt::NoItemFlags);
        }
        for (const ArchitectureKind member : kinds) {
            addItem(architectureListName(member), int(member));
            setItemData(count() - 1, architectureSummary(member), Qt::ToolTipRole);
            setItemData(count() - 1, architectureName(member), briefTextRole);
        }
    }
    setMaxVisibleItems(count());
}

void ArchitectureBox::showFor(const Scenario& scenario) {
    setKind(scenario.architecture.kind);
    auto* list = static_cast<QListView*>(view());
    bool hasEntries = false, followsEntry = false;
    for (int row = count(); row-- > 0;) { // a group is a separator, a title and its entries
        const QVariant entry = itemData(row);
        if (entry.isValid()) {
            const bool suits = suitsWorkload(ArchitectureKind(entry.toInt()), scenario);
            static_cast<QStandardItemModel*>(model())->item(row)->setEnabled(suits);
            list->setRowHidden(row, !suits);
            hasEntries = suits || (followsEntry && hasEntries);
        } else {
            list->setRowHidden(row, !hasEntries);
        }
        followsEntry = entry.isValid();
    }
}

void ArchitectureBox::setTheme(const Theme& theme) {
    for (const Architecture& row : catalog())
        setItemIcon(findData(int(row.kind)),
            topologyIcon(row.kind, theme.hue(row.kind), devicePixelRatioF()));
}

void ArchitectureBox::showPopup() {
    view()->setMinimumWidth(view()->sizeHintForColumn(0) + 12);
    QComboBox::showPopup();
}

} // namespace ringside
