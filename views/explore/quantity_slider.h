// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/words/number_text.h"

#include <QWidget>

#include <optional>

class QFrame;
class QLabel;
class QLineEdit;
class QSlider;

namespace ringside {

/// A slider over a quantity with its name above and its value with the unit at the right, where it
/// can be typed, too. Positions are even on a logarithmic scale where the range has a natural zero
/// that is never meant. While the knob is held, a pale one stands where it was.
class QuantitySlider : public QWidget {
    Q_OBJECT
public:
    enum class Scale { Linear, Logarithmic };
    QuantitySlider(const QString& name, Unit unit, double low, double high, Scale scale,
        QWidget* parent = nullptr);

    double value() const { return m_value; }
    /// The value with its unit.
    QString text() const;
    /// Moves the handle without telling.
    void setValue(double value);
    /// Written before the value: "× ".
    void setPrefix(const QString& prefix);
    /// Whole numbers only.
    void setWhole() { m_whole = true; }
    /// Above `step`, the handle stops only at its multiples.
    void setMultiple(int step) { m_multiple = step; }
    /// What can be typed; by default the range of the handle. Other values are rejected with a
    /// message.
    void setLimits(double low, double high);

signals:
    /// The user has moved the handle, or typed a value.
    void moved();
    /// The knob is held, or let go.
    void held(bool on);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    double valueAt(int position) const;
    int positionOf(double value) const;
    void showValue();
    void reachNextValue(int action);
    void takeText();
    void hold(bool on);
    void placeBefore();

    QLineEdit* m_text;
    QSlider* m_slider;
    QFrame* m_knobBefore;
    QLabel* m_error;
    std::optional<int> m_before; ///< position of the knob when it was taken
    QString m_prefix;
    Unit m_unit;
    double m_low, m_high;
    double m_minTyped = m_low, m_maxTyped = m_high;
    int m_multiple = 1;
    Scale m_scale;
    double m_value;
    bool m_whole = false;
};

} // namespace ringside
