// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

namespace ringside {

/// The test accuracy that What if and Compare time runs to. Only the user changes it.
class TargetAccuracy : public QObject {
    Q_OBJECT
public:
    /// From 0 to 1; 0 while there is none.
    double accuracy() const { return m_accuracy; }
    void set(double accuracy);

signals:
    void changed(double accuracy);

private:
    double m_accuracy = 0;
};

} // namespace ringside
