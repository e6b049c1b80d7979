// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/layouts_controls.h"

#include "engine/scenario/transformer/transformer.h"
#include "engine/scenario/workload.h"
#include "views/explore/quantity_slider.h"
#include "views/widgets/plain_label.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QLabel>
#include <QLineEdit>
#include <QSpinBox>

namespace ringside {

LayoutsControls::LayoutsControls(QWidget* parent)
    : QWidget(parent)
    , m_limited(new QCheckBox(tr("Limit the memory")))
    , m_recompute(new QCheckBox(tr("Allow recomputation")))
    , m_limit(new QuantitySlider(
          tr("Memory per worker"), Unit::Bytes, 1e4, 1e9, QuantitySlider::Scale::Logarithmic))
    , m_batchName(plainLabel(tr("Global batch"), "plain", this))
    , m_measuredName(plainLabel(tr("Measured step"), "plain", this))
    , m_batch(new QSpinBox)
    , m_measured(new QLineEdit) {
    constexpr int maxGlobalBatch = 1'000'000;
    m_limit->setLimits(1, 1e15);
    m_limit->setValue(1e6);
    m_recompute->setChecked(true);
    m_batch->setRange(1, maxGlobalBatch);
    m_batch->setKeyboardTracking(false);
    m_batch->setButtonSymbols(QAbstractSpinBox::NoButtons);
    m_batch->setAccessibleName(m_batchName->text());
    m_batch->setToolTip(tr("Sequences per step, on all replicas together"));
    m_measured->setAccessibleName(m_measuredName->text());
    m_measured->setToolTip(
        tr("The step time that you measured for the current layout. It scales all times."));
    m_measured->setPlaceholderText(tr("none"));
    m_measured->setMaximumWidth(4 * fontMetrics().height());

    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    for (QWidget* control : QWidgetList{
             m_limited, m_limit, m_recompute, m_batchName, m_batch, m_measuredName, m_measured})
        row->addWidget(control, control == m_limit ? 1 : 0);
    for (QLabel* name : {m_batchName, m_measuredName})
        name->setIndent(fontMetrics().height());
    m_limit->setContentsMargins(fontMetrics().height(), 0, 0, 0);
    row->addStretch(1);

    connect(m_limited, &QCheckBox::clicked, this, &LayoutsControls::changed);
    connect(m_recompute, &QCheckBox::clicked, this, &LayoutsControls::changed);
    connect(m_limit, &QuantitySlider::moved, this, [this] {
        m_limited->setChecked(true);
        emit changed();
    });
    connect(m_batch, &QSpinBox::valueChanged, this, &LayoutsControls::globalBatchEntered);
    connect(m_measured, &QLineEdit::editingFinished, this, [this] {
        if (!m_measured->isModified())
            return;
        m_measured->setModified(false);
        emit measuredStepEntered(m_measured->text().trimmed());
    });
    follow({});
}

void LayoutsControls::follow(const Scenario& scenario) {
    const bool isTransformer = m_isTransformer = supports(scenario, Capability::GpuCosts);
    const double slowdown = scenario.cluster.gpu.value_or(GpuSettings()).slowdown;
    m_measured->setText(slowdown != 1
            ? QStringLiteral("× %1").arg(QLocale().toString(slowdown, 'f', 2))
            : QString());
    const QSignalBlocker blocker(m_batch);
    m_batch->setValue(int(std::min<std::int64_t>(globalBatch(scenario), m_batch->maximum())));
    const QWidgetList ofMlp{m_limited, m_limit},
        ofTransformer{m_batchName, m_batch, m_recompute, m_measuredName, m_measured};
    // Hiding comes first: both sets together would widen the window.
    for (QWidget* control : isTransformer ? ofMlp : ofTransformer)
        control->hide();
    for (QWidget* control : isTransformer ? ofTransformer : ofMlp)
        control->show();
}

LayoutQuery LayoutsControls::query() const {
    if (!m_isTransformer)
        return {m_limited->isChecked() ? std::optional(m_limit->value()) : std::nullopt, {}, {}};
    return {{}, {}, m_recompute->isChecked() ? std::nullopt : std::optional(Recompute::None)};
}

} // namespace ringside
