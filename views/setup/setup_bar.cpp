// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/setup/setup_bar.h"

#include "engine/scenario/allreduce_table.h"
#include "engine/scenario/settings.h"
#include "views/scenario/architecture_box.h"
#include "views/scenario/choice_list.h"
#include "views/scenario/split_choices.h"
#include "views/words/number_text.h"

#include <QAbstractItemView>
#include <QBoxLayout>
#include <QPushButton>
#include <QStyleOptionComboBox>

#include <set>

namespace ringside {

namespace {

/// A list as wide as its current entry. With their longest entries, the four would not fit the bar.
template <typename Box>
class FittedBox : public Box {
public:
    FittedBox(const QString& name, QWidget* parent)
        : Box(parent) {
        this->setAccessibleName(name);
        this->setMaxVisibleItems(30);
        QObject::connect(this, &QComboBox::currentTextChanged, this, &QWidget::updateGeometry);
    }
    QSize sizeHint() const override {
        QStyleOptionComboBox option;
        this->initStyleOption(&option);
        const int icon = option.currentIcon.isNull() ? 0 : option.iconSize.width() + 4;
        const QSize content(option.fontMetrics.horizontalAdvance(option.currentText) + icon + 4,
            option.fontMetrics.height() + 2);
        return this->style()->sizeFromContents(QStyle::CT_ComboBox, &option, content, this);
    }
    QSize minimumSizeHint() const override { return sizeHint().boundedTo({120, QWIDGETSIZE_MAX}); }
    void showPopup() override {
        this->view()->setMinimumWidth(this->view()->sizeHintForColumn(0) + 12);
        Box::showPopup();
    }
};

/// Measured allreduce times replace the network.
std::vector<Choice> selectableNetworks(const Scenario& scenario) {
    return usesAllreduceTable(scenario) ? std::vector<Choice>() : networkChoices();
}

} // namespace

SetupBar::SetupBar(QWidget* parent)
    : QWidget(parent)
    , m_architecture(new FittedBox<ArchitectureBox>(tr("Architecture"), this))
    , m_workers(new FittedBox<QComboBox>(tr("Workers"), this))
    , m_network(new FittedBox<QComboBox>(tr("Network"), this))
    , m_stragglers(new FittedBox<QComboBox>(tr("Stragglers"), this)) {
    auto* more = new QPushButton(tr("More…"), this);
    more->setToolTip(tr("Show or search all scenario settings (Ctrl+F)"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(5);
    for (QWidget* control : QWidgetList{m_architecture, m_workers, m_network, m_stragglers, more})
        row->addWidget(control);

    setLocked({});
    connect(more, &QPushButton::clicked, this, &SetupBar::moreWanted);
    connect(m_architecture, &QComboBox::activated, this,
        [this] { submit(withChosenKind(m_scenario, m_architecture->kind())); });
    connect(m_workers, &QComboBox::activated, this, [this](int index) {
        submit(withWorkerCount(m_scenario, m_workers->itemData(index).toInt()));
    });
    connect(m_network, &QComboBox::activated, this, [this](int index) {
        submit(withChoice(m_scenario, selectableNetworks(m_scenario), index));
    });
    connect(m_stragglers, &QComboBox::activated, this,
        [this](int index) { submit(withChoice(m_scenario, stragglerChoices(m_scenario), index)); });
}

void SetupBar::submit(const Scenario& scenario) {
    if (scenario != m_scenario)
        emit edited(scenario);
}

void SetupBar::setScenario(const Scenario& scenario) {
    m_scenario = scenario;
    m_architecture->setKind(scenario.architecture.kind);
    std::set<int> counts{24, 32, scenario.cluster.workers};
    for (int count = 1; count <= 16; ++count)
        counts.insert(count);
    for (int count = 64; isTimingStudy(scenario) && count <= 1024; count *= 2)
        counts.insert(count);
    const int perNode = scenario.cluster.gpusPerNode.value_or(1);
    std::erase_if(counts, [&](int count) {
        return count > perNode && count % perNode != 0 && count != scenario.cluster.workers;
    });
    m_workers->clear();
    for (const int count : counts)
        m_workers->addItem(workersText(count), count);
    m_workers->setCurrentIndex(m_workers->findData(scenario.cluster.workers));
    fillChoices(m_network, selectableNetworks(scenario), scenario, networkText(scenario));
    fillChoices(m_stragglers, stragglerChoices(scenario), scenario, stragglerText(scenario));
}

void SetupBar::setLocked(const QString& reason, bool live) {
    for (QComboBox* list : QList<QComboBox*>{m_architecture, m_workers, m_network, m_stragglers}) {
        const bool immediate = live && (list == m_network || list == m_stragglers);
        if (!reason.isEmpty() && !immediate)
            list->clearFocus(); // otherwise the next list would get it, and with it the arrow keys
        list->setEnabled(reason.isEmpty() || immediate);
        list->setToolTip(immediate ? tr("Applies to the current run immediately.")
                : reason.isEmpty() ? list->accessibleName()
                                   : reason);
    }
}

void SetupBar::setTheme(const Theme& theme) {
    m_architecture->setTheme(theme);
    m_architecture->updateGeometry();
}

void fillChoices(QComboBox* list, const std::vector<Choice>& choices, const Scenario& scenario,
    const QString& customText) {
    list->clear();
    addChoices(list, choices);
    const int match = matching(choices, scenario);
    if (match < 0)
        list->addItem(customText);
    list->setCurrentIndex(match < 0 ? list->count() - 1 : match);
}

Scenario withChoice(Scenario scenario, const std::vector<Choice>& choices, int index) {
    if (std::size_t(index) < choices.size())
        choices[std::size_t(index)].apply(scenario);
    return scenario;
}

Scenario withWorkerCount(Scenario scenario, int workers) {
    const std::vector<Choice> stragglers = stragglerChoices(scenario);
    const int preset = matching(stragglers, scenario);
    const Scenario before = scenario;
    scenario.cluster.workers = workers;
    return withFittedSplit(before, withFittingRacks(withChoice(scenario, stragglers, preset)));
}

} // namespace ringside
