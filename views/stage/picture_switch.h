// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "views/portable/moment/scene_context.h"

#include <QToolButton>

#include <array>

namespace ringside {

/// The user's choice between the network and the table of values, which all animations follow.
class PictureChoice : public QObject {
    Q_OBJECT
public:
    static PictureChoice& instance();

    Picture picture() const { return m_picture; }
    void choose(Picture);

signals:
    void changed();

private:
    Picture m_picture = Picture::Automatic;
};

/// The buttons Network and Values.
class PictureSwitch : public QWidget {
    Q_OBJECT
public:
    explicit PictureSwitch(QWidget* parent);

    void setShowsValues(bool);

private:
    std::array<QToolButton*, 2> m_buttons{};
};

} // namespace ringside
