// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/results/setup_preview.h"

#include "engine/answer/short_simulation.h"
#include "engine/answer/simulated_result.h"
#include "engine/results/simulation_cost.h"
#include "engine/simulated/simulate.h"
#include "views/results/run_model.h"

#include <QTemporaryDir>

#include <algorithm>

namespace ringside {

namespace {

/// None if only a run can tell the times, or if one step would take too long to show at once.
std::optional<ModelInput> previewInput(const Scenario& scenario) {
    constexpr double maxTransfers = 3e5, preferredTransfers = 3e4;
    constexpr Step maxSteps = 48;
    std::optional<ModelInput> input
        = runErrors(scenario).empty() ? simulationInput(scenario) : std::nullopt;
    if (!input)
        return std::nullopt;
    Scenario& simulated = input->scenario = scenario;
    Step steps = totalSteps(scenario, input->samples);
    if (scenario.faults.empty() && scenario.changes.empty()) // these name their steps
        simulated.training.steps = steps
            = std::min({steps, maxSteps, bearableSteps(scenario, preferredTransfers)});
    return transfersPerStep(scenario) * double(steps) <= maxTransfers ? input : std::nullopt;
}

} // namespace

SetupPreview::SetupPreview(RunModel& model)
    : m_model(model) {
    connect(model.navigator(), &RunNavigator::replaced, this, &SetupPreview::refresh);
    connect(model.navigator(), &RunNavigator::begun, this, [this] {
        if (m_model.navigator()->isPreview())
            m_hasReplacedRows = true;
    });
    connect(&model.session(), &Session::runReplaced, this, [this] {
        m_hasReplacedRows = false;
        refresh();
    });
    const auto resume = [this] { setActive(m_isActive); };
    connect(&model.session(), &Session::stateChanged, this, resume);
    connect(&model.session(), &Session::fileOpened, this, resume);
}

void SetupPreview::setActive(bool active) {
    m_isActive = active;
    if (!m_model.session().showsScenario())
        refresh();
}

void SetupPreview::refresh() {
    const Session& session = m_model.session();
    if (m_model.navigator()->isPreview())
        return;
    m_job.cancel();
    if (session.showsScenario())
        return showRunAgain();
    if (!m_isActive || session.isGrowing())
        return;
    m_job.start([this, scenario = session.scenario()](const LatestJob::Control& job) {
        const std::optional<ModelInput> input = previewInput(scenario);
        if (!input)
            return;
        const QTemporaryDir folder;
        const std::string file = folder.filePath(QStringLiteral("preview.ringside")).toStdString();
        simulate(input->scenario,
            {.causes = false,
                .recordPath = file,
                .keepGoing = job.keepGoing,
                .samples = input->samples});
        RunReader reader(file);
        const auto store = std::make_shared<RunStore>();
        const auto batches = std::make_shared<std::vector<RunBatch>>();
        store->begin(reader.scenario());
        store->setHead(reader.scenario(), reader.host());
        readBatches(
            reader, [&](const RunBatch& batch) { store->append(batches->emplace_back(batch)); });
        if (!store->rounds().empty())
            job.post([this, store, batches] { m_model.navigator()->showPreview(store, *batches); });
    });
}

/// After an undo, the views get the rows of the session's run once more.
void SetupPreview::showRunAgain() {
    RunNavigator* navigator = m_model.navigator();
    if (!m_hasReplacedRows)
        return;
    emit navigator->begun();
    m_job.start([navigator, file = m_model.session().recordPath()](const LatestJob::Control& job) {
        RunReader reader(file.toStdString());
        for (bool more = true; more && job.keepGoing();) {
            const auto batch = std::make_shared<const RunBatch>(reader.read());
            more = batch->more;
            job.post([navigator, batch] { emit navigator->rowsArrived(*batch); });
        }
    });
}

} // namespace ringside
