// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/advice/layout.h"

#include <QWidget>

class QCheckBox;
class QLabel;
class QLineEdit;
class QSpinBox;

namespace ringside {

class QuantitySlider;

/// The limits of the search, and a transformer's global batch and measured step time.
class LayoutsControls : public QWidget {
    Q_OBJECT
public:
    explicit LayoutsControls(QWidget* parent = nullptr);

    void follow(const Scenario&);
    LayoutQuery query() const;

signals:
    void changed();
    void globalBatchEntered(int samples);
    void measuredStepEntered(const QString& text);

private:
    bool m_isTransformer = false;
    QCheckBox *m_limited, *m_recompute;
    QuantitySlider* m_limit;
    QLabel *m_batchName, *m_measuredName;
    QSpinBox* m_batch;
    QLineEdit* m_measured;
};

} // namespace ringside
