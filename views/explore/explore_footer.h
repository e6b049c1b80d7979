// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QWidget>

class QLabel;

namespace ringside {

/// The bar below the What if pages: the result, where its numbers come from, and what to do with
/// the scenario.
class ExploreFooter : public QWidget {
    Q_OBJECT
public:
    ExploreFooter();
    void setTexts(const QString& source, const QString& result, const QString& state);

signals:
    void adopted();
    void compareWanted();
    void validationWanted();

private:
    QLabel* m_source;
    QLabel* m_result;
    QLabel* m_state;
};

} // namespace ringside
