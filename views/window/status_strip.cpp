// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/window/status_strip.h"

#include "engine/prediction/calculation.h"
#include "engine/results/epoch_evaluation.h"
#include "engine/scenario/equivalence.h"
#include "engine/scenario/workload.h"
#include "engine/words/catalog_words.h"
#include "engine/words/verdict_words.h"
#include "views/charts/chart_run.h"
#include "views/results/run_results.h"
#include "views/results/run_status.h"
#include "views/scenario/background_estimates.h"
#include "views/theme/window_style.h"
#include "views/widgets/headline.h"
#include "views/widgets/plain_label.h"
#include "views/window/calculation_line.h"

#include <QFileInfo>
#include <QFrame>
#include <QGridLayout>
#include <QHBoxLayout>
#include <QLabel>
#include <QLocale>
#include <QStyle>

#include <QPushButton>
#include <algorithm>
#include <cmath>
#include <utility>

namespace ringside {

namespace {

constexpr QSize signSize(18, 18);
constexpr int statusGap = 14;

} // namespace

StatusStrip::StatusStrip(const RunResults& results, const RunNavigator* navigator, QWidget* parent)
    : QWidget(parent)
    , m_session(results.session())
    , m_results(results)
    , m_badge(plainLabel({}, "badge", this))
    , m_line(new QFrame(this))
    , m_sign(plainLabel({}, "sign", m_line))
    , m_sentence(new Headline(m_line))
    , m_facts(plainLabel({}, "secondary", this))
    , m_explain(new QPushButton(tr("Explain")))
    , m_why(new QPushButton(tr("Why?")))
    , m_calculation(new CalculationLine(this))
    , m_grid(new QGridLayout(this))
    , m_side(new QHBoxLayout) {
    setObjectName(QStringLiteral("bar"));
    setAttribute(Qt::WA_StyledBackground);
    m_sign->setPixmap(
        warningIcon(warningWords, warningGround, devicePixelRatioF()).pixmap(signSize));
    m_sign->hide();
    auto* line = new QHBoxLayout(m_line);
    line->setContentsMargins({});
    line->setSpacing(8);
    line->addWidget(m_sign);
    line->addWidget(m_sentence, 1);
    for (QWidget* part : QWidgetList{m_facts, m_explain, m_why, m_badge})
        m_side->addWidget(part);
    m_grid->setContentsMargins(18, 4, 10, 0);
    m_grid->setHorizontalSpacing(statusGap);
    m_grid->setVerticalSpacing(0);
    m_grid->setColumnStretch(0, 1);
    m_grid->addWidget(m_line, 0, 0, 1, 2); // the headline keeps clear of the corner
    m_line->lower();
    m_side->setContentsMargins(0, 3, 4, 0);
    m_grid->addLayout(m_side, 0, 1, Qt::AlignTop);
    m_grid->addWidget(m_calculation, 1, 0, 1, 2);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_sentence->setDetails([this] { return spokenCalculation(); });
    m_sentence->reserveHeight();
    setUpButtons();
    connect(m_sentence, &Headline::priceClicked, this, &StatusStrip::closeCalculation); // for space
    connect(m_sentence, &Headline::priceClicked, this, &StatusStrip::priceWanted);
    connect(navigator, &RunNavigator::grown, this, &StatusStrip::refresh);
    connect(&results, &RunResults::changed, this, &StatusStrip::refresh);
    connect(&m_session, &Session::warningChanged, this, &StatusStrip::refresh);
    connect(&m_session.machines(), &JoinedMachines::changed, this, &StatusStrip::refresh);
}

void StatusStrip::setUpButtons() {
    for (QPushButton* button : {m_explain, m_why}) {
        button->setObjectName(QStringLiteral("link"));
        button->hide();
    }
    m_explain->setToolTip(tr("Shows why this run deviates from its prediction"));
    connect(m_explain, &QPushButton::clicked, this, &StatusStrip::explainWanted);
    m_why->setCheckable(true);
    m_why->setToolTip(tr("Shows how this time is calculated"));
    m_calculation->hide();
    m_sentence->continueTabOrder(m_explain);
    setTabOrder(m_explain, m_why);
    setTabOrder(m_why, m_calculation);
    connect(m_why, &QPushButton::toggled, this, &StatusStrip::refresh);
    connect(&BackgroundEstimates::instance(), &BackgroundEstimates::changed, this, [this] {
        if (m_why->isChecked())
            refresh();
    });
}

/// Of the phase on screen. A disrupted phase, a user's code and a run that the simulator does not
/// reproduce have none.
bool StatusStrip::hasCalculation(bool isRunShown) const {
    const RunStore& store = m_session.store();
    const std::optional<RunRow>& run = store.run();
    return isRunShown && run && run->kind != RunKind::Measured && !m_session.failed()
        && m_results.answer().own.isReproduced
        && !store.phases()[store.phaseOf(m_results.step())].isDisrupted()
        && supports(store.scenario(), Capability::BuiltInMessages);
}

/// It also has the sentences that the headline omits.
void StatusStrip::showCalculation(bool isRunShown) {
    m_hasCalculation = hasCalculation(isRunShown);
    const QString omitted = m_sentence->omitted();
    m_why->setVisible(m_hasCalculation || !omitted.isEmpty());
    const std::optional<ModelInput> input
        = m_hasCalculation && m_why->isChecked() ? m_results.modelInput() : std::nullopt;
    m_calculation->setVisible(input || (m_why->isChecked() && !omitted.isEmpty()));
    if (!input) {
        m_calculated.reset();
        return m_calculation->setCalculation({}, m_why->isChecked() ? omitted : QString());
    }
    const SetupAnswer& answer = m_results.answer();
    const QString remarks
        = QStringList{answer.calculation, omitted, answer.price.explanation}.join(u' ');
    if (std::exchange(m_remarks, remarks) == remarks && input == m_calculated)
        return;
    const auto [estimate, pending] = BackgroundEstimates::instance().estimate(*input);
    m_calculated = pending ? std::nullopt : input;
    if (pending)
        return m_calculation->setCalculation({}, tr("Simulating …"));
    const Calculation calculation = calculationOf(*input, estimate, engineLanguage());
    m_calculation->setCalculation(
        calculation, calculationRemark(calculation, estimate) + u' ' + remarks);
}

void StatusStrip::showKind(const RunStatus& status) {
    const std::optional<RunKind> kind = status.kind;
    m_badge->setText(kind            ? runKindText(*kind)
            : !m_elsewhere.isEmpty() ? tr("busy")
            : status.isResult        ? tr("not run yet")
                                     : tr("idle"));
    m_badge->setToolTip(kind == RunKind::Emulated
            ? tr("The processes and gradients are real, but their times follow from the settings. "
                 "So the points of Epoch time equal the model by construction; Measure tests the "
                 "model.")
            : QString());
    m_badge->setAccessibleDescription(m_badge->toolTip());
}

/// What *Why?* would show. Asking starts the estimate, so it is ready soon after the verdict.
QString StatusStrip::spokenCalculation() const {
    const RunStore& store = m_session.store();
    const std::optional<ModelInput> input = !m_hasCalculation || m_warns || store.rounds().empty()
        ? std::nullopt
        : m_results.modelInput();
    if (!input)
        return {};
    const auto [estimate, pending] = BackgroundEstimates::instance().estimate(*input);
    if (pending)
        return {};
    const Calculation calculation = calculationOf(*input, estimate, engineLanguage());
    QString text;
    for (const CalculationPiece& piece : calculation.pieces)
        text += QString::fromStdString(piece.text);
    return QStringLiteral("%1. %2").arg(text, calculationRemark(calculation, estimate)).trimmed();
}

void StatusStrip::setTheme(const Theme& theme) {
    m_sentence->setNameColours(nameColours(theme));
}

void StatusStrip::setElsewhere(const QString& sentence) {
    m_elsewhere = sentence;
    refresh();
}

void StatusStrip::setModelTest(const SetupAnswer& result) {
    m_modelTest = result;
    refresh();
}

void StatusStrip::setProgress(const QString& text) {
    m_progress = text;
    refresh();
}

bool StatusStrip::closeCalculation() {
    const bool wasOpen = m_calculation->isVisible();
    if (wasOpen)
        m_why->setChecked(false);
    return wasOpen;
}

QStringList StatusStrip::facts(bool isRunShown) const {
    QStringList texts;
    if (m_presenting && !m_progress.isEmpty())
        texts << m_progress;
    if (m_presenting) // the progress, which says this otherwise, is hidden
        return m_session.paused() ? texts << tr("paused") : texts;
    const RunStore& store = m_session.store();
    if (const auto& run = store.run(); isRunShown && run && run->fork) {
        const QString parent
            = QFileInfo(QString::fromStdString(run->fork->parentFile)).completeBaseName();
        texts << tr("fork of %1 from step %2")
                     .arg(fontMetrics().elidedText(parent, Qt::ElideMiddle, 160),
                         QString::number(run->fork->round));
    }
    if (const auto machines = m_session.machines().list().size(); machines > 0)
        texts << tr("on %n machine(s)", nullptr, int(machines));
    const auto& tests = store.evaluations();
    if (const EvaluationRow* test = isRunShown && !tests.empty()
            ? evaluationOfEpoch(tests.back().epoch, store.scenario(), store.epochs(), tests)
            : nullptr;
        test && std::isfinite(test->testAccuracy))
        texts << tr("accuracy %1 % after epoch %2")
                     .arg(QLocale().toString(100 * test->testAccuracy, 'f', 1),
                         QString::number(test->epoch));
    return texts;
}

void StatusStrip::refresh() {
    const bool idle = m_session.state() == SessionState::Idle;
    const bool waits = !m_elsewhere.isEmpty() && m_session.state() == SessionState::Starting;
    const bool isTested = !m_modelTest.lead.isEmpty();
    const bool shown
        = !m_session.store().empty() && !waits && !isTested && (!idle || m_session.showsScenario());
    const auto& run = m_session.store().run();
    m_facts->setText(facts(shown).join(QStringLiteral(" · ")));
    m_explain->setVisible(shown && idle && run && run->kind == RunKind::Measured
        && !m_session.failed()
        && supports(m_session.store().scenario(), Capability::BuiltInMessages));
    RunStatus status = isTested ? RunStatus{m_modelTest, RunKind::Measured, true}
        : waits                 ? RunStatus()
                                : runStatus(m_results);
    if (!shown && !isTested && !m_elsewhere.isEmpty())
        status.answer.cause = m_elsewhere;
    if (m_showsLearning && status.isResult)
        status.answer = status.answer.withCauseOfLoss();
    if (SetupAnswer& answer = status.answer; answer.deciding.isMemory && answer.baseline
        && makeSameUpdates(answer.own.scenario, answer.baseline->scenario))
        answer.price.text.clear(); // it is the memory, which the large number states
    showKind(status);
    setWarns(!m_session.warning().isEmpty());
    m_sentence->setLive(!idle);
    m_sentence->setAnswer(status.answer, m_results.offersBaselines(), status.isResult);
    showCalculation(shown);
    fitCorner();
}

void StatusStrip::setWarns(bool warns) {
    if (warns == m_warns)
        return;
    m_warns = warns;
    m_line->setObjectName(warns ? QStringLiteral("warning") : QString());
    m_line->layout()->setContentsMargins(warns ? 10 : 0, 0, warns ? 10 : 0, 0);
    m_sign->setVisible(warns);
    m_sentence->setColour(warns ? warningWords : QColor());
    m_line->style()->unpolish(m_line); // a sheet looks at names only when a widget is polished
    m_line->style()->polish(m_line);
    m_line->layout()->activate();
}

QString StatusStrip::sentence() const {
    return m_sentence->text();
}

void StatusStrip::setShowsLearning(bool shown) {
    m_showsLearning = shown;
    refresh();
}

void StatusStrip::setPresenting(bool presenting) {
    m_presenting = presenting;
    refresh();
}

/// The facts give way to a long headline.
void StatusStrip::fitCorner() {
    const int added = m_facts->isHidden() ? m_facts->sizeHint().width() + 3 * statusGap : 0;
    m_facts->setVisible(!m_facts->text().isEmpty()
        && (m_presenting || m_sentence->fitsWell(m_sentence->width() - added)));
    m_sentence->setLarge(m_presenting, m_side->sizeHint().width() + statusGap);
}

} // namespace ringside
