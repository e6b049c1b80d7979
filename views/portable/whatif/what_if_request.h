// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/whatif/adjusted_setup.h"
#include "views/portable/whatif/sliders.h"

#include <functional>

namespace ringside {

/// What the controls of What if have asked for. Each control changes only its own settings, and
/// adjustments are never stored, so they end with the choice that needed them.
class WhatIfRequest {
public:
    /// `start.measuredSeconds` is the time of a batch, stated or calibrated.
    explicit WhatIfRequest(const Setup& start = {});

    AdjustedSetup adjusted() const;
    const Setup& start() const { return m_start; }

    WhatIfRequest with(Slider, double value) const;
    WhatIfRequest with(ArchitectureKind) const;
    /// For presets and switches. Another model brings its own compute time.
    WhatIfRequest withEdit(const std::function<void(Scenario&)>& edit) const;
    WhatIfRequest withGradientBits(int bits) const;
    /// It takes precedence over overlap, with which it does not work.
    WhatIfRequest withTopK(bool on) const;
    WhatIfRequest withOverlap(bool on) const;

    bool operator==(const WhatIfRequest&) const;

private:
    void keepModel();
    void set(Slider, double value);
    void setComputeSeconds(double seconds);
    void setGradientBytes(double bytes);
    void setSlowdown(double factor);
    void setLink(Slider, double value);

    Setup m_start, m_setup;
    ArchitectureKind m_kind; ///< m_setup keeps its own
    PathSet m_edited;
    /// The model as it was adapted when the architecture was chosen. It stays for other worker
    /// counts.
    std::vector<Adjustment> m_modelAdjustments;
    Scenario m_modelValues;
};

} // namespace ringside
