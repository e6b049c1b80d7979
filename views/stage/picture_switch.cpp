// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/picture_switch.h"

#include <QHBoxLayout>

#include <utility>

namespace ringside {

PictureChoice& PictureChoice::instance() {
    static PictureChoice choice;
    return choice;
}

void PictureChoice::choose(Picture picture) {
    if (std::exchange(m_picture, picture) != picture)
        emit changed();
}

PictureSwitch::PictureSwitch(QWidget* parent)
    : QWidget(parent) {
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(0);
    for (const Picture picture : {Picture::Network, Picture::Values}) {
        const bool isValues = picture == Picture::Values;
        auto* button = m_buttons[isValues] = new QToolButton(this);
        button->setObjectName(QStringLiteral("choice"));
        button->setText(isValues ? tr("Values") : tr("Network"));
        button->setToolTip(isValues ? tr("Show the numbers that the messages carry")
                                    : tr("Show the nodes and their links"));
        button->setCheckable(true);
        button->setAutoExclusive(true);
        button->setFocusPolicy(Qt::TabFocus); // after a click, Space still pauses
        row->addWidget(button);
        connect(button, &QToolButton::clicked, this,
            [picture] { PictureChoice::instance().choose(picture); });
    }
}

void PictureSwitch::setShowsValues(bool values) {
    m_buttons[values]->setChecked(true);
}

} // namespace ringside
