// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/export/export_dialog.h"

#include "views/widgets/plain_label.h"
#include "views/widgets/screen_room.h"

#include <QFileDialog>
#include <QShortcut>
#include <QStackedWidget>
#include <QTabBar>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace ringside {

ExportDialog::ExportDialog(Check check, Factory factory, QWidget* parent)
    : QDialog(parent)
    , m_check(std::move(check))
    , m_factory(std::move(factory))
    , m_tabs(new QTabBar)
    , m_stack(new QStackedWidget)
    , m_reason(wrappedLabel({}, "plain", this))
    , m_box(new WritingBox(this)) {
    setWindowTitle(tr("Export"));
    for (const QString& title :
        {tr("Chart"), tr("Data"), tr("Video"), tr("Slides"), tr("Web page")}) {
        const int index = m_tabs->addTab(title);
        new QShortcut(Qt::ALT | Qt::Key(Qt::Key_1 + index), this, this,
            [this, index] { m_tabs->setCurrentIndex(index); });
    }
    const auto cycle = [this](int by) {
        m_tabs->setCurrentIndex((m_tabs->currentIndex() + m_tabs->count() + by) % m_tabs->count());
    };
    new QShortcut(QKeySequence::NextChild, this, this, [cycle] { cycle(1); });
    new QShortcut(QKeySequence::PreviousChild, this, this, [cycle] { cycle(-1); });
    m_tabs->setAccessibleName(tr("What to export"));
    m_tabs->setExpanding(false);
    m_tabs->setDrawBase(false);
    m_reason->setAlignment(Qt::AlignCenter);
    m_stack->addWidget(m_reason);
    auto* column = new QVBoxLayout(this);
    column->addWidget(m_tabs);
    column->addWidget(m_stack, 1);
    column->addWidget(m_box);
    connect(m_tabs, &QTabBar::currentChanged, this, &ExportDialog::refresh);
    connect(m_box, &WritingBox::saveWanted, this, [this] { form()->choosePath(); });
    const QSize wanted(1040, 630);
    resize(fittedSize(*this, parent ? wanted.boundedTo(parent->size()) : wanted));
    m_tabs->setFocus();
}

void ExportDialog::select(ExportKind kind) {
    m_tabs->setCurrentIndex(int(kind));
    refresh();
}

void ExportDialog::discard(std::initializer_list<ExportKind> kinds) {
    for (const ExportKind kind : kinds)
        delete std::exchange(m_forms[std::size_t(kind)], nullptr);
}

void ExportDialog::refresh() {
    const auto kind = ExportKind(m_tabs->currentIndex());
    m_reason->setText(m_check(kind));
    m_tabs->setAccessibleDescription(m_reason->text());
    if (!m_reason->text().isEmpty()) {
        m_stack->setCurrentWidget(m_reason);
        m_box->say({});
        m_box->setReady(false);
        return;
    }
    ExportForm*& page = m_forms[std::size_t(kind)];
    if (!page) {
        page = m_factory(kind, *m_box);
        m_stack->addWidget(page);
    }
    m_stack->setCurrentWidget(page);
}

ExportForm* ExportDialog::form() const {
    return qobject_cast<ExportForm*>(m_stack->currentWidget());
}

ExportForm* ExportDialog::form(ExportKind kind) const {
    return m_check(kind).isEmpty() ? m_forms[std::size_t(kind)] : nullptr;
}

bool ExportDialog::isChoosingFile() const {
    return std::ranges::any_of(findChildren<QFileDialog*>(), &QWidget::isVisible);
}

} // namespace ringside
