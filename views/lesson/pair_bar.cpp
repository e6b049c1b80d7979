// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/lesson/pair_bar.h"

#include "views/widgets/headline.h"

#include <QHBoxLayout>
#include <QPushButton>

namespace ringside {

PairBar::PairBar(QWidget* parent)
    : QFrame(parent)
    , m_headline(new Headline)
    , m_open(makeOpenButton()) {
    setObjectName(QStringLiteral("panel"));
    connect(m_open, &QPushButton::clicked, this, [this] { emit openRequested(m_setup); });
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(16, 4, 12, 4);
    row->addWidget(m_headline, 1);
    row->addWidget(m_open);
    hide();
}

QPushButton* PairBar::makeOpenButton() {
    auto* open = new QPushButton(tr("Open on the Run tab"));
    open->setObjectName(QStringLiteral("openPair"));
    open->setToolTip(tr("Runs this comparison, and shows its effect on accuracy or memory."));
    return open;
}

void PairBar::setPair(const LessonPair* pair) {
    m_headline->setAnswer(pair ? pair->answer : SetupAnswer());
    if (pair)
        m_setup = pair->setup;
    m_open->setEnabled(true);
    setVisible(pair != nullptr);
}

void PairBar::setPending() {
    m_headline->setText(tr("Simulating …"));
    m_open->setEnabled(false);
}

} // namespace ringside
