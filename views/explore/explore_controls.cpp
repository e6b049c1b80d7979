// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/explore_controls.h"

#include "engine/scenario/architectures.h"
#include "engine/scenario/presets/gpus.h"
#include "engine/scenario/schema/settings.h"
#include "engine/scenario/workload.h"
#include "engine/words/setting_label.h"
#include "views/explore/quantity_slider.h"
#include "views/explore/what_if_model.h"
#include "views/scenario/choice_list.h"
#include "views/scenario/fixed_width_box.h"
#include "views/widgets/plain_label.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QComboBox>
#include <QEvent>
#include <QLabel>
#include <QScrollArea>
#include <QStyle>
#include <QVBoxLayout>

#include <algorithm>

namespace ringside {

ExploreControls::ExploreControls(WhatIfModel& model)
    : m_model(model) {
    setObjectName(QStringLiteral("ground"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 4, 0);
    column->setSpacing(3);
    addExamples();
    m_gpu = addList(tr("GPU"), gpuChoices());
    addSwitches();
    for (const SliderInfo& info : allSliders()) {
        if (info.slider == Slider::LearningRate)
            addTarget();
        if (info.slider == Slider::RackBandwidth)
            m_interconnect = addList(tr("Link inside a node"), interconnectChoices());
        addSlider(info);
        if (info.slider == Slider::Straggler)
            column->addWidget(m_otherStragglers = wrappedLabel({}, "secondary", this));
    }
    column->addStretch();
    for (QComboBox* list : findChildren<QComboBox*>())
        list->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);

    connect(&m_model, &WhatIfModel::questionChanged, this, &ExploreControls::showQuestion);
}

QWidget* ExploreControls::createScrollArea() {
    auto* scroll = new QScrollArea; // a low screen has no room for all of them
    scroll->setWidget(this);
    scroll->setWidgetResizable(true);
    scroll->setFrameShape(QFrame::NoFrame);
    scroll->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    return m_scrollArea = scroll;
}

bool ExploreControls::event(QEvent* event) {
    if (m_scrollArea && (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Polish))
        m_scrollArea->setMinimumWidth(std::max(
            250, minimumSizeHint().width() + style()->pixelMetric(QStyle::PM_ScrollBarExtent)));
    return QWidget::event(event);
}

void ExploreControls::addSlider(const SliderInfo& info) {
    const Slider which = info.slider;
    auto* slider = m_sliders[which]
        = new QuantitySlider(sliderName(which), info.unit, info.low, info.high,
            info.low > 0 ? QuantitySlider::Scale::Logarithmic : QuantitySlider::Scale::Linear);
    const Allowed allowed
        = which == Slider::Straggler ? Allowed{1, 1000} : setting(info.path)->allowed;
    slider->setLimits(
        allowed.open == Allowed::Open::Low ? info.low / 1000 : allowed.low, allowed.high);
    if (info.isWhole)
        slider->setWhole();
    if (which == Slider::Straggler) {
        slider->setAffixes(QStringLiteral("× "), {});
        slider->setToolTip(tr("Slows one worker down by this factor"));
    }
    layout()->addWidget(slider);
    connect(slider, &QuantitySlider::moved, this, [this, slider, which] {
        if (const QString refusal = m_model.move(which, slider->value()); !refusal.isEmpty()) {
            slider->setValue(sliderValue(which, m_model.own().setup));
            slider->showError(tr("%1 not changed: %2")
                                  .arg(sliderLabel(which, m_model.own().setup.scenario), refusal));
        }
    });
    connect(slider, &QuantitySlider::touched, this, [this, which] { m_model.touch(which); });
}

QComboBox* ExploreControls::addList(const QString& name, const std::vector<Choice>& choices) {
    auto* list = new QComboBox;
    list->setAccessibleName(name);
    list->setToolTip(name);
    list->addItem(name + QStringLiteral(" …"));
    addChoices(list, choices);
    list->setMaxVisibleItems(list->count());
    layout()->addWidget(list);
    connect(list, &QComboBox::activated, this, [this, choices](int index) {
        if (index > 0)
            m_model.setRequest(m_model.request().withEdit(choices[std::size_t(index - 1)].apply));
        else
            showQuestion();
    });
    return list;
}

void ExploreControls::addExamples() {
    auto* list = new QComboBox;
    list->setAccessibleName(tr("Example questions"));
    list->addItem(tr("Questions …"));
    for (const ExampleQuestion& example : exampleQuestions())
        list->addItem(example.text);
    list->setMaxVisibleItems(list->count());
    list->view()->setMinimumWidth(list->sizeHint().width());
    layout()->addWidget(list);
    connect(list, &QComboBox::activated, this, [this, list](int index) {
        list->setCurrentIndex(0);
        if (index == 0)
            return;
        m_model.ask(exampleQuestions()[std::size_t(index - 1)]);
        emit exampleChosen();
    });
}

void ExploreControls::addSwitches() {
    QLayout* row = new QHBoxLayout;
    static_cast<QBoxLayout*>(layout())->addLayout(row);
    const auto add = [&](const QString& text, const QString& name, auto edit) {
        auto* box = new QCheckBox(text);
        box->setAccessibleName(name);
        box->setToolTip(name);
        row->addWidget(box);
        connect(box, &QCheckBox::clicked, this, [this, edit](bool on) {
            m_model.setRequest(std::invoke(edit, m_model.request(), on));
        });
        return box;
    };
    m_overlap = add(settingLabel("architecture.overlap"),
        tr("Overlap communication and computation"), &WhatIfRequest::withOverlap);
    m_halfPrecision
        = add(tr("16 bits"), tr("16-bit gradients"), [](const WhatIfRequest& request, bool on) {
              return request.withGradientBits(on ? 16 : 32);
          });
    m_topK = add(tr("Top-k"), tr("Top-k compression; not with overlap or 16 bits"),
        &WhatIfRequest::withTopK);
    row = layout();
    m_recompute = add(settingLabel("training.recompute"),
        tr("Recomputation of activations (checkpointing)"), &WhatIfRequest::withRecomputation);
    m_bound
        = add(tr("Bounded staleness"), tr("Bounded staleness"), &WhatIfRequest::withStalenessBound);
    m_fixedBatch = add(tr("Fixed global batch"), tr("Fixed global batch (strong scaling)"),
        &WhatIfRequest::withFixedGlobalBatch);
}

void ExploreControls::addTarget() {
    m_target = new QuantitySlider(
        tr("Target accuracy"), Unit::None, 10, 99, QuantitySlider::Scale::Linear);
    m_target->setAffixes({}, QStringLiteral(" %"));
    m_target->setLimits(1, 100);
    layout()->addWidget(m_target);
    connect(m_target, &QuantitySlider::moved, this,
        [this] { m_model.setTarget(m_target->value() / 100); });
}

void ExploreControls::setBesideChart(bool beside) {
    m_isBesideChart = beside;
    showQuestion();
}

void ExploreControls::showQuestion() {
    const Setup& own = m_model.own().setup;
    const WhatIfQuestion& question = m_model.question();
    const std::vector<Slider> shown = m_isBesideChart
        ? m_model.sliders()
        : actingSliders({.request = question.request,
                            .result = WhatIfResult::StepTime,
                            .architectures = std::vector<ArchitectureKind>()},
            own);
    for (const auto& [which, slider] : m_sliders) {
        slider->setHidden(std::ranges::count(shown, which) == 0);
        if (slider->isHidden())
            continue;
        slider->setChoices(
            handleMaximum(which, own.scenario, question.request.fixedGlobalBatch() > 0),
            question.request.stops(which, own.scenario));
        slider->setName(sliderLabel(which, own.scenario));
        slider->setValue(sliderValue(which, own));
        slider->setMarked(m_isBesideChart && which == question.axis);
    }
    const QString others = otherStragglersText(own.scenario);
    m_otherStragglers->setText(others);
    m_otherStragglers->setVisible(!others.isEmpty() && !slider(Slider::Straggler).isHidden());
    m_target->setVisible(m_isBesideChart && question.result == WhatIfResult::TimeToTarget);
    m_target->setValue(100 * m_model.target());
    showLists(own.scenario, shown);

    const ArchitectureSettings& architecture = own.scenario.architecture;
    const bool isTransformer = supports(own.scenario, Capability::GpuCosts);
    const bool isHalved = own.scenario.cluster.gradientBits == 16;
    m_overlap->setChecked(architecture.overlap != Overlap::None);
    m_overlap->setEnabled(setting("architecture.overlap")->acts(own.scenario)
        && architecture.compression == Compression::None);
    m_halfPrecision->setChecked(isHalved);
    m_halfPrecision->setEnabled(isHalved
        || (architecture.compression == Compression::None && !splitsModel(architecture.kind)));
    m_topK->setChecked(architecture.compression == Compression::TopK);
    m_topK->setEnabled(
        hasFeature(architecture.kind, Compresses) && !isHalved && !m_overlap->isChecked());
    for (QWidget* box : {m_halfPrecision, m_topK})
        box->setVisible(!isTransformer);
    m_recompute->setChecked(own.scenario.training.recompute != Recompute::None);
    m_recompute->setVisible(m_isBesideChart && setting("training.recompute")->acts(own.scenario));
    m_bound->setChecked(architecture.stalenessBound.has_value());
    m_bound->setVisible(updatesOnArrival(architecture.kind));
    m_fixedBatch->setChecked(question.request.fixedGlobalBatch() > 0);
}

void ExploreControls::showLists(const Scenario& scenario, const std::vector<Slider>& sliders) {
    const GpuPreset* gpu = gpuPresetOf(scenario.cluster);
    m_gpu->setCurrentIndex(gpu ? int(gpu - gpuPresets().data()) + 1 : 0);
    m_gpu->setVisible(supports(scenario, Capability::GpuCosts) || gpu);
    m_interconnect->setCurrentIndex(matching(interconnectChoices(), scenario) + 1);
    m_interconnect->setVisible(
        scenario.cluster.gpusPerNode && std::ranges::count(sliders, Slider::RackBandwidth) > 0);
}

} // namespace ringside
