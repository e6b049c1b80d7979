// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/status_strip.h"

#include "engine/scenario/workload.h"
#include "views/charts/chart_column.h"
#include "views/portable/words/catalog_words.h"
#include "views/session/short_simulation.h"
#include "views/session/status_sentence.h"
#include "views/theme/window_style.h"
#include "views/widgets/plain_label.h"

#include <QEvent>
#include <QFileInfo>
#include <QFrame>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QStyle>

#include <QPushButton>
#include <algorithm>
#include <cmath>

namespace ringside {

namespace {

constexpr QSize signSize(18, 18);

} // namespace

StatusStrip::StatusStrip(const Session& session, const RunNavigator* navigator,
    const ChartColumn* charts, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_badge(plainLabel({}, "badge", this))
    , m_line(new QFrame(this))
    , m_sign(plainLabel({}, "sign", m_line))
    , m_sentence(plainLabel({}, "sentence", m_line))
    , m_facts(plainLabel({}, "secondary", this))
    , m_explain(new QPushButton(tr("Explain"))) {
    setObjectName(QStringLiteral("bottomBar"));
    setAttribute(Qt::WA_StyledBackground);
    setScale(1);
    m_sentence->installEventFilter(this);
    m_sentence->setMinimumWidth(60);
    m_sign->setPixmap(
        warningIcon(warningWords, warningGround, devicePixelRatioF()).pixmap(signSize));
    m_sign->hide();
    auto* line = new QHBoxLayout(m_line);
    line->setContentsMargins({});
    line->setSpacing(8);
    line->addWidget(m_sign);
    line->addWidget(m_sentence, 1);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(8, 1, 10, 0);
    row->setSpacing(10);
    row->addWidget(m_badge);
    row->addWidget(m_line, 1);
    row->addWidget(m_facts);
    row->addWidget(m_explain);
    m_explain->setObjectName(QStringLiteral("link"));
    m_explain->setToolTip(tr("Shows why this run deviates from its prediction"));
    m_explain->hide();
    connect(m_explain, &QPushButton::clicked, this, &StatusStrip::explainWanted);
    connect(navigator, &RunNavigator::grown, this, &StatusStrip::refresh);
    connect(charts, &ChartColumn::totalsChanged, this, [this, charts] {
        m_totals = charts->totals();
        m_step = charts->step();
        if (m_totals)
            refresh();
    });
    connect(&session, &Session::warningChanged, this, &StatusStrip::refresh);
    connect(&session.machines(), &JoinedMachines::changed, this, &StatusStrip::refresh);
}

void StatusStrip::setElsewhere(const QString& sentence) {
    m_elsewhere = sentence;
    refresh();
}

void StatusStrip::refresh() {
    const QString warning = m_session.warning();
    const bool idle = m_session.state() == SessionState::Idle;
    const bool waits = !m_elsewhere.isEmpty() && m_session.state() == SessionState::Starting;
    const bool shown = !m_session.store().empty() && !waits && (!idle || m_session.showsScenario());
    const QString speed = shown ? StatusSentence::speed(m_session) : QString();
    QStringList facts{speed.isEmpty() ? tr("seed %1").arg(m_session.scenario().seed) : speed};
    if (const auto& tests = m_session.store().evaluations();
        shown && !tests.empty() && std::isfinite(tests.back().testAccuracy))
        facts.prepend(
            tr("accuracy %1 %").arg(QLocale().toString(100 * tests.back().testAccuracy, 'f', 1)));
    if (const auto machines = m_session.machines().list().size(); machines > 0)
        facts.prepend(tr("on %n machine(s)", nullptr, int(machines)));
    const auto& run = m_session.store().run();
    if (shown && run && run->fork) {
        const QString parent
            = QFileInfo(QString::fromStdString(run->fork->parentFile)).completeBaseName();
        facts.prepend(tr("fork of %1 from step %2")
                          .arg(fontMetrics().elidedText(parent, Qt::ElideMiddle, 160),
                              QString::number(run->fork->round)));
    }
    m_facts->setText(facts.join(QStringLiteral(" · ")));
    m_facts->setToolTip(speed.isEmpty() ? QString()
                                        : tr("Shows how many seconds pass on the cluster per real "
                                             "second. This speed does not affect the results."));
    m_explain->setVisible(shown && idle && run && run->kind != RunKind::Simulated
        && !m_session.failed()
        && supports(m_session.store().scenario(), Capability::BuiltInMessages));
    if (shown) {
        showRun();
    } else {
        m_badge->setText(m_elsewhere.isEmpty() ? tr("idle") : tr("busy"));
        m_text
            = m_elsewhere.isEmpty() ? StatusSentence::beforeRun(m_session.scenario()) : m_elsewhere;
    }
    if (!warning.isEmpty())
        m_text = warning;
    setWarns(!warning.isEmpty());
    showSentence();
}

void StatusStrip::showRun() {
    const RunStore& store = m_session.store();
    const bool idle = m_session.state() == SessionState::Idle;
    m_badge->setText(runKindText(store.run()    ? store.run()->kind
            : needsSimulation(store.scenario()) ? RunKind::Simulated
                                                : kindOfProcesses(store.scenario())));
    if (idle && !m_session.lostRecord().isEmpty())
        m_text = tr("%1 The partial run is saved.").arg(m_session.lostRecord());
    else if (idle && m_session.failed())
        m_text = tr("The run failed: %1").arg(m_session.reason());
    else if (store.rounds().empty())
        m_text = idle ? m_session.reason() : startWords();
    else if (m_session.paused())
        m_text = tr("Paused. Press F6 to resume.");
    else
        m_text = StatusSentence::ofRun(store, m_totals.get(), m_step);
}

QString StatusStrip::startWords() const {
    if (needsSimulation(m_session.scenario()))
        return tr("Simulating the timing. Nothing is trained.");
    const auto& machines = m_session.machines().list();
    const auto away = std::ranges::count(machines, false, &GuestMachine::isHere);
    return m_session.machines().areLent() && away > 0
        ? tr("Waiting for %n machine(s).", nullptr, int(away))
        : tr("Starting the processes.");
}

void StatusStrip::setWarns(bool warns) {
    if (warns == m_warns)
        return;
    m_warns = warns;
    m_line->setObjectName(warns ? QStringLiteral("warning") : QString());
    m_line->layout()->setContentsMargins(warns ? 10 : 0, 0, warns ? 10 : 0, 0);
    m_sign->setVisible(warns);
    for (QWidget* widget : {static_cast<QWidget*>(m_line), static_cast<QWidget*>(m_sentence)}) {
        widget->style()->unpolish(widget); // a sheet looks at names only when a widget is polished
        widget->style()->polish(widget);
    }
    m_line->layout()->activate();
}

QString StatusStrip::sentence() const {
    return m_text;
}

void StatusStrip::showSentence() {
    const QString line = m_text.simplified();
    // The facts give way to a long sentence.
    const int needed = m_sentence->fontMetrics().horizontalAdvance(line)
        + m_facts->sizeHint().width() + m_badge->width()
        + (m_explain->isHidden() ? 0 : m_explain->width()) + 2 * height();
    m_facts->setVisible(needed < width());
    m_sentence->setText(
        m_sentence->fontMetrics().elidedText(line, Qt::ElideRight, m_sentence->width()));
    m_sentence->setToolTip(m_text);
    m_sentence->setAccessibleName(line);
}

void StatusStrip::setScale(double scale) {
    setFixedHeight(int(28 * scale));
    m_badge->setFixedHeight(int(20 * scale));
    m_line->setFixedHeight(int(26 * scale));

    showSentence();
}

bool StatusStrip::eventFilter(QObject* watched, QEvent* event) {
    if (watched == m_sentence && event->type() == QEvent::Resize)
        showSentence();
    return QWidget::eventFilter(watched, event);
}

} // namespace ringside
