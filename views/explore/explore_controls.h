// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/scenario/presets/cluster_links.h"
#include "views/explore/adjusted_setup.h"
#include "views/portable/scenario/choices.h"
#include "views/scenario/architecture_box.h"

#include <QWidget>

#include <functional>
#include <vector>

class QCheckBox;

namespace ringside {

class QuantitySlider;
struct TransformerPreset;

/// Edits a copy of the scenario with sliders and presets. Each control changes only its own fields,
/// so values beyond a slider's range are kept.
class ExploreControls : public QWidget {
    Q_OBJECT
public:
    explicit ExploreControls(QWidget* parent = nullptr);

    /// `setup.measuredSeconds` is the time of a batch, stated or calibrated.
    void begin(const Setup& setup);
    const Setup& setup() const { return m_adjusted.setup; }
    const QStringList& notes() const { return m_adjusted.notes; }
    void makeOneSlow();
    void setWorkers(int workers);
    void setTransformer(const TransformerPreset& preset);
    void setTheme(const Theme& theme) { m_kind->setTheme(theme); }
    /// A new scroll area that owns these controls.
    QWidget* createScrollArea();

signals:
    void changed();
    /// A knob is held: `value` is what it stood at; empty = it was let go.
    void held(const QString& value);
    /// An example asks how the scenario's network compares with this preset.
    void networksCompared(const QString& otherNetwork);

private:
    /// The handle spans `low` to `high`; whatever the field at `path` allows can be typed.
    QuantitySlider* addSlider(const QString& name, const char* path, double low, double high,
        const std::function<void(double)>& edit);
    /// The first entry stands for values that match no choice.
    QComboBox* addList(const QString& name, const std::vector<Choice>& choices,
        const std::function<void(const Choice*)>& edit);
    QCheckBox* addSwitch(const QString& name, const std::function<void(bool)>& edit);
    void addExamples();
    void addTransformerControls();
    void addClusterControls();
    void addNetworkControls();
    void addWorkloadControls();

    void chooseExample(int index);
    void chooseWorkload(const Choice* workload);
    void startFromModel(const Scenario& scenario);
    void setBatch(int batch);
    void setComputeSeconds(double seconds);
    void setGradientBytes(double bytes);
    void setSlowdown(double factor);
    /// Sets the link on screen, which may be that of racks that the architecture has added.
    void setLink(double LinkSpeed::*member, double value);
    void startFrom(const Setup& setup);

    void apply();
    void showCluster();
    void showWorkload();

    Setup m_start, m_requested;
    Setup m_computeBase; ///< compute times scale with the batch size from here
    ArchitectureKind m_architecture = ArchitectureKind::Ring; ///< m_requested keeps its own
    Scenario m_applied; ///< m_requested at the last apply()
    PathSet m_edited;
    AdjustedSetup m_adjusted;
    ArchitectureBox* m_kind;
    QComboBox *m_workload{}, *m_network{}, *m_interconnect{}, *m_gpu{};
    QCheckBox *m_overlap{}, *m_halfPrecision{};
    QuantitySlider *m_workers{}, *m_servers{}, *m_gpus{}, *m_localRate{}, *m_rate{}, *m_latency{};
    QuantitySlider *m_batch{}, *m_slow{}, *m_compute{}, *m_size{}, *m_samples{}, *m_sequence{};
};

} // namespace ringside
