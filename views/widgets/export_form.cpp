// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/widgets/export_form.h"

#include "views/widgets/save_dialog.h"

#include <QEvent>
#include <QFormLayout>
#include <QHBoxLayout>
#include <QScrollArea>
#include <QScrollBar>

namespace ringside {

namespace {

/// As wide as its options, which scroll in a low dialog, so that Save stays on the screen.
class ExportOptionsArea : public QScrollArea {
public:
    ExportOptionsArea() {
        setWidget(new QWidget);
        setWidgetResizable(true);
        setFrameShape(QFrame::NoFrame);
        setFocusPolicy(Qt::NoFocus);
        setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
        setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Expanding);
    }
    QSize sizeHint() const override {
        return {widget()->sizeHint().width() + verticalScrollBar()->sizeHint().width(), 200};
    }

protected:
    bool viewportEvent(QEvent* event) override {
        if (event->type() == QEvent::LayoutRequest)
            updateGeometry();
        return QScrollArea::viewportEvent(event);
    }
};

} // namespace

QFormLayout* ExportForm::createLayout(QWidget* preview) {
    preview->setAccessibleName(tr("Preview"));
    preview->setMinimumSize(320, 200);
    preview->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    auto* options = new ExportOptionsArea;
    auto* form = new QFormLayout(options->widget());
    form->setContentsMargins(0, 0, 4, 0);
    form->setVerticalSpacing(4);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins({});
    row->setSpacing(16);
    row->addWidget(preview, 1);
    row->addWidget(options);
    return form;
}

void ExportForm::setStatus(const QString& message, bool ready) {
    m_status = message;
    m_ready = ready;
    if (isVisible()) {
        m_box.say(message);
        m_box.setReady(ready);
    }
}

void ExportForm::askForPath(const QString& title, const QStringList& filters, const QString& name) {
    askWhereToSave(this, title, filters, name, [this](const QString& path) { write(path); });
}

} // namespace ringside
