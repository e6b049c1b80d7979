// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/link_speed_buttons.h"

#include "engine/words/number_text.h"
#include "views/portable/moment/stage_words.h"
#include "views/widgets/plain_label.h"

#include <QGridLayout>

namespace ringside {

LinkSpeedButtons::LinkSpeedButtons(QWidget* parent)
    : QWidget(parent) {
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins({});
    grid->setSpacing(2);
    for (std::size_t end = 0; end < m_rows.size(); ++end) {
        Row& row = m_rows[end];
        row.name = plainLabel({}, "small", this);
        grid->addWidget(row.name, static_cast<int>(end), 0);
        for (std::size_t index = 0; index < row.speeds.size(); ++index) {
            auto* button = row.speeds[index] = new QToolButton(this);
            button->setObjectName(QStringLiteral("choice"));
            button->setCheckable(true);
            button->setFocusPolicy(Qt::TabFocus);
            grid->addWidget(button, static_cast<int>(end), static_cast<int>(index) + 1);
            connect(button, &QToolButton::clicked, this,
                [this, end, index] { emit chosen(m_ends[end].node, m_ends[end].choices[index]); });
        }
    }
    grid->setColumnStretch(grid->columnCount(), 1);
}

void LinkSpeedButtons::setEnds(std::vector<LinkEnd> ends, int workers) {
    m_ends = std::move(ends);
    for (std::size_t end = 0; end < m_rows.size(); ++end) {
        const Row& row = m_rows[end];
        const bool exists = end < m_ends.size();
        const LinkEnd shown = exists ? m_ends[end] : LinkEnd();
        row.name->setVisible(exists);
        row.name->setText(shown.node == noRank
                ? tr("Between racks")
                : tr("Link of %1").arg(shortName(shown.node, workers)));
        for (std::size_t index = 0; index < row.speeds.size(); ++index) {
            QToolButton* button = row.speeds[index];
            button->setVisible(exists);
            button->setText(rateText(shown.choices[index]));
            button->setAccessibleName(
                QStringLiteral("%1: %2").arg(row.name->text(), button->text()));
            button->setChecked(shown.choices[index] == shown.bitsPerS);
        }
    }
    setVisible(!m_ends.empty());
}

} // namespace ringside
