// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/sweep/sweep_form.h"

#include "engine/base/error.h"
#include "engine/sweep/paper_sweeps.h"
#include "engine/sweep/sweep_time.h"
#include "views/figure/figure_frame.h"
#include "views/portable/scenario/scenario_field.h"
#include "views/sweep/study_conditions.h"
#include "views/sweep/sweep_words.h"
#include "views/widgets/plain_label.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QSignalBlocker>
#include <QSpinBox>
#include <QVBoxLayout>

#include <algorithm>

namespace ringside {

namespace {

/// Fields that people vary most; others can be typed.
const QStringList& usualFields() {
    static const QStringList fields{QStringLiteral("architecture.kind"),
        QStringLiteral("cluster.workers"), QStringLiteral("training.batch"),
        QStringLiteral("architecture.quorum"), QStringLiteral("architecture.full_round_every"),
        QStringLiteral("architecture.servers"), QStringLiteral("architecture.period"),
        QStringLiteral("cluster.bandwidth_bits_per_s"), QStringLiteral("cluster.latency_s"),
        QStringLiteral("cluster.compute.cv"), QStringLiteral("training.learning_rate"),
        QString::fromLatin1(stragglerDelayPath.data()), QString::fromLatin1(runKindPath.data())};
    return fields;
}

/// What is written in the box: a field's name as the set-up has it, or its path.
QString pathIn(const QComboBox& box) {
    const QString text = box.currentText().trimmed();
    if (const int index = box.findText(text); index >= 0)
        return box.itemData(index).toString();
    for (const std::string_view path : {runKindPath, setupPath})
        if (text == sweepFieldName(std::string(path)))
            return QString::fromLatin1(path.data());
    for (const ScenarioField& field : scenarioFields())
        if (text == sweepFieldTitle(field.path()) || text == field.labelText()
            || text.toStdString() == field.path())
            return QString::fromStdString(field.path());
    return text;
}

/// What is wrong, with fields named as the set-up names them.
QString plainFaults(const ScenarioError& error) {
    static const QRegularExpression field(QStringLiteral("([a-z_]+\\.[a-z_.]+)="));
    QStringList lines;
    for (const Fault& fault : error.faults()) {
        QString sentence = QString::fromStdString(fault.sentence);
        for (auto match = field.match(sentence); match.hasMatch(); match = field.match(sentence))
            sentence.replace(match.capturedStart(), match.capturedLength(),
                sweepFieldTitle(match.captured(1).toStdString()) + QLatin1Char(' '));
        lines << (fault.path.empty()
                ? sentence
                : QStringLiteral("%1: %2").arg(sweepFieldTitle(fault.path), sentence));
    }
    return lines.join(QLatin1Char('\n'));
}

/// A question on as many lines as it needs.
class QuestionButton : public QPushButton {
public:
    explicit QuestionButton(const QString& question)
        : m_question(question) {
        setObjectName(QStringLiteral("row"));
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Minimum);
        setAccessibleName(question);
    }

protected:
    void resizeEvent(QResizeEvent* event) override {
        constexpr int besideWords = 12;
        QPushButton::resizeEvent(event);
        setText(brokenLines(font(), m_question, width() - besideWords, QStringLiteral(" "))
                    .join(QLatin1Char('\n')));
    }

private:
    QString m_question;
};

} // namespace

SweepForm::SweepForm(QWidget* parent)
    : QWidget(parent)
    , m_baseName(new QLabel)
    , m_repeats(new QSpinBox)
    , m_simulate(new QCheckBox(tr("S&imulated, without processes")))
    , m_train(new QCheckBox(tr("with real &training")))
    , m_verdict(new QLabel) {
    auto* halves = new QHBoxLayout(this);
    halves->setContentsMargins(0, 0, 0, 0);
    halves->setSpacing(24);
    halves->addWidget(makeQuestions(), 2, Qt::AlignTop);
    auto* column = new QVBoxLayout;
    column->setSpacing(8);
    halves->addLayout(column, 3);
    column->addWidget(plainLabel(tr("Fields to vary"), "panelTitle", this));
    m_baseName->setWordWrap(true);
    column->addWidget(m_baseName);
    for (std::size_t i = 0; i < m_axes.size(); ++i) {
        m_axes[i] = {new QComboBox, new QLineEdit};
        const auto& [field, values] = m_axes[i];
        field->setEditable(true);
        field->addItem(QString());
        for (const QString& path : usualFields())
            field->addItem(sweepFieldName(path.toStdString()), path);
        field->insertSeparator(field->count());
        for (const ScenarioField& other : scenarioFields())
            if (!usualFields().contains(QString::fromStdString(other.path())))
                field->addItem(sweepFieldName(other.path()), QString::fromStdString(other.path()));
        field->setAccessibleName(tr("Varied field %1").arg(i + 1));
        field->lineEdit()->setPlaceholderText(tr("field to vary"));
        values->setAccessibleName(tr("Values of field %1").arg(i + 1));
        values->setPlaceholderText(tr("values"));
        field->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        auto* row = new QHBoxLayout;
        column->addLayout(row);
        row->addWidget(field, 1);
        row->addWidget(values, 1);
        connect(field, &QComboBox::currentTextChanged, this, [this, axis = m_axes[i]] {
            const QString path = pathIn(*axis.field), hint = sweepValueHint(path.toStdString());
            axis.field->setToolTip(path);
            axis.values->setPlaceholderText(hint.isEmpty() ? tr("values") : hint);
            check();
        });
        connect(values, &QLineEdit::textChanged, this, &SweepForm::check);
    }
    auto* rows = new QFormLayout;
    rows->setFieldGrowthPolicy(QFormLayout::FieldsStayAtSizeHint);
    m_repeats->setRange(1, 10000);
    m_repeats->setValue(5); // intervals that say something
    m_repeats->setAccessibleName(tr("Seeds"));
    rows->addRow(tr("See&ds"), m_repeats);
    column->addLayout(rows);
    m_repeats->setToolTip(
        tr("Sets the number of runs per configuration. Each run uses a different seed for its "
           "initial weights and batches. Significance tests need at least two seeds."));
    m_train->setToolTip(
        tr("Computes real gradients in the simulator, so that accuracy is available."));
    column->addWidget(m_simulate);
    column->addWidget(m_train);
    m_verdict->setWordWrap(true);
    m_verdict->setObjectName(QStringLiteral("fault"));
    column->addWidget(m_verdict);
    column->addStretch();
    connect(m_repeats, &QSpinBox::valueChanged, this, &SweepForm::check);
    connect(m_simulate, &QCheckBox::toggled, this, &SweepForm::check);
    connect(m_train, &QCheckBox::toggled, this, &SweepForm::check);
}

/// Ready-made studies; a click fills in the form, so that everybody sees what will run.
QWidget* SweepForm::makeQuestions() {
    auto* box = new QWidget;
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(2);
    column->addWidget(plainLabel(tr("Built-in questions"), "panelTitle", box));
    for (const BuiltInSweep& sweep : builtInSweeps()) {
        auto* button = new QuestionButton(questionText(std::string(sweep.name)));
        connect(button, &QPushButton::clicked, this,
            [this, &sweep] { setPlan(sweepFromText(sweep.text)); });
        column->addWidget(button);
    }
    return box;
}

void SweepForm::setBase(const Scenario& scenario) {
    m_base = scenario;
    check();
}

void SweepForm::setPlan(const SweepPlan& plan) {
    {
        const QSignalBlocker quiet(this);
        m_base = plan.base;
        m_setups = plan.setups;
        for (std::size_t i = 0; i < m_axes.size(); ++i) {
            const bool used = i < plan.axes.size();
            QStringList values;
            if (used)
                for (const std::string& value : plan.axes[i].values)
                    values << sweepValueText(plan.axes[i].path, value);
            m_axes[i].field->setCurrentText(used ? sweepFieldName(plan.axes[i].path) : QString());
            m_axes[i].values->setText(values.join(QStringLiteral(", ")));
        }
        m_repeats->setValue(plan.repeats);
        m_simulate->setChecked(plan.simulate);
        m_train->setChecked(plan.train);
    }
    check();
}

SweepPlan SweepForm::written() const {
    SweepPlan plan;
    plan.base = m_base;
    plan.setups = m_setups;
    for (const Axis& axis : m_axes) {
        const QString field = pathIn(*axis.field);
        if (field.isEmpty())
            continue;
        const QString values = axis.values->text().trimmed();
        if (values.isEmpty())
            throw ScenarioError(
                field.toStdString(), tr("enter values separated by commas").toStdString());
        plan.axes.push_back(sweepAxisOf(field.toStdString(), values));
    }
    plan.repeats = m_repeats->value();
    plan.simulate = m_simulate->isChecked() || isTimingStudy(m_base);
    plan.train = plan.simulate && !isTimingStudy(m_base) && m_train->isChecked();
    plan.steadyState = isTimingStudy(m_base)
        && std::ranges::count(plan.axes, "training.steps", &SweepAxis::path) == 0;
    return plan;
}

void SweepForm::check() {
    m_train->setEnabled(m_simulate->isChecked());
    for (QCheckBox* box : {m_simulate, m_train})
        box->setVisible(!isTimingStudy(m_base)); // always simulated, never trained
    m_baseName->setText(m_base.name.empty()
            ? tr("Based on the current scenario:")
            : tr("Based on the scenario %1:").arg(QString::fromStdString(m_base.name)));
    try {
        const SweepPlan plan = written();
        if (plan.axes.empty())
            throw ScenarioError("", tr("Choose a field to vary, and its values.").toStdString());
        std::vector<SkippedPoint> skipped;
        const std::vector<SweepPoint> points = sweepPoints(plan, &skipped);
        m_runs = points.size();
        m_roughSeconds = 0;
        for (const SweepPoint& point : points)
            m_roughSeconds += roughWallSeconds(point);
        m_verdict->setText(skippedPointsText(plan, skipped));
        m_valid = true;
    } catch (const ScenarioError& error) {
        m_verdict->setText(plainFaults(error));
        m_valid = false;
    }
    emit edited();
}

std::optional<SweepPlan> SweepForm::plan() const {
    return m_valid ? std::optional(written()) : std::nullopt;
}

} // namespace ringside
