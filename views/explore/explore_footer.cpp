// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/explore/explore_footer.h"

#include "views/widgets/plain_label.h"
#include "views/widgets/screen_room.h"

#include <QBoxLayout>
#include <QPushButton>

namespace ringside {

ExploreFooter::ExploreFooter()
    : m_source(plainLabel({}, "badge", this))
    , m_result(wrappedLabel({}, "plain", this))
    , m_state(wrappedLabel({}, "secondary", this)) {
    setObjectName(QStringLiteral("bottomBar"));
    setAttribute(Qt::WA_StyledBackground);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(10, 4, 10, 4);
    auto* text = new QVBoxLayout;
    text->setSpacing(0);
    text->addWidget(m_result);
    text->addWidget(m_state);
    row->addWidget(m_source, 0, Qt::AlignVCenter);
    row->addLayout(text, 1);
    auto* validation = new QPushButton(tr("How far off is this?"));
    validation->setObjectName(QStringLiteral("link"));
    validation->setProperty(wideOnlyProperty, true);
    connect(validation, &QPushButton::clicked, this, &ExploreFooter::validationWanted);
    row->addWidget(validation);
    auto* compare = new QPushButton(tr("Compare"));
    compare->setToolTip(tr("Plays the selected row beside the scenario in the Compare tab"));
    connect(compare, &QPushButton::clicked, this, &ExploreFooter::compareWanted);
    row->addWidget(compare);
    auto* run = new QPushButton(tr("Run it"));
    run->setObjectName(QStringLiteral("run"));
    run->setProperty("primary", true);
    row->addWidget(run);
    connect(run, &QPushButton::clicked, this, &ExploreFooter::adopted);
}

void ExploreFooter::setTexts(const QString& source, const QString& result, const QString& state) {
    m_source->setText(source);
    m_result->setText(result);
    m_state->setText(state);
}

} // namespace ringside
