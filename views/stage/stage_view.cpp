// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/stage/stage_view.h"

#include "engine/answer/short_simulation.h"
#include "engine/scenario/cluster/topology.h"
#include "engine/scenario/code/script_trace.h"
#include "engine/scenario/workload.h"
#include "engine/words/catalog_words.h"
#include "engine/words/error_text.h"
#include "views/playback/lens_player.h"
#include "views/portable/moment/python_presenter.h"
#include "views/portable/moment/stage_words.h"
#include "views/portable/scene/scenes.h"
#include "views/stage/picture_switch.h"
#include "views/stage/stage_accessible.h"
#include "views/widgets/panel_scale.h"
#include "views/words/glossary.h"

#include <QCoreApplication>
#include <QMouseEvent>
#include <QPainter>

#include <utility>

namespace ringside {

namespace {

StageFrame idleFrame(const Scenario& scenario) {
    StageFrame frame;
    const int nodes = scenario.cluster.workers + serverCount(scenario);
    for (Rank rank = 0; rank < nodes; ++rank) {
        NodeFrame node;
        node.rank = rank;
        node.server = rank >= scenario.cluster.workers;
        node.state = NodeState::Finished;
        node.idle = true;
        node.progress = 0;
        node.action = node.note = StageText::tr("ready");
        node.detail = longName(rank, scenario.cluster.workers);
        frame.nodes.push_back(node);
    }
    const QString name = architectureName(scenario);
    frame.headline = scenario.cluster.workers == 1
        ? StageText::tr("%1, 1 worker").arg(name)
        : StageText::tr("%1, %2 workers").arg(name).arg(scenario.cluster.workers);
    return frame;
}

} // namespace

static QString summaryOfSetup(const ArchitectureSettings& settings) {
    return settings.kind == ArchitectureKind::Ring && settings.compression != Compression::None
        ? StageView::tr("Each worker's compressed gradient passes once around the ring, and every "
                        "worker sums them all.")
        : architectureSummary(settings.kind);
}

StageView::StageView(QWidget* parent)
    : TellingWidget(parent) {
    StageAccessible::install();
    setMouseTracking(true);
    setFocusPolicy(Qt::TabFocus);
    setAccessibleName(tr("Animation"));
    setAttribute(Qt::WA_OpaquePaintEvent, false);
    showIdle();
}

StageView::~StageView() = default;

void StageView::setTheme(const Theme& theme) {
    m_theme = theme;
    rebuild();
}

void StageView::setScenario(const Scenario& scenario) {
    const bool same = m_painter && scenario == m_scenario;
    m_scenario = m_initialScenario = scenario;
    m_settingChanges.clear();
    m_appliedChanges = 0;
    m_slice = std::make_shared<const RoundSlice>();
    m_unfinished.reset();
    m_annotator.setChanges({});
    m_annotator.setMachines({});
    m_annotator.setContext(scenario, context());
    showIdle();
    setContext(context());
    if (!same)
        rebuild();
}

void StageView::offerPictures() {
    m_switch = new PictureSwitch(this);
    connect(&PictureChoice::instance(), &PictureChoice::changed, this,
        [this] { setContext(context()); });
    connect(&m_simulator, &StepSimulator::changed, this, [this] {
        m_sceneIsStale = true;
        update();
    });
    setContext(context());
}

/// A table whose rows would be too low to read is not the first picture.
Picture StageView::chosenPicture() const {
    constexpr int frameHeight = 120, minRowHeight = 13;
    const int servers = serverCount(m_scenario), rows = workers() + (servers > 0 ? servers + 2 : 0);
    const Picture chosen = PictureChoice::instance().picture();
    return chosen == Picture::Automatic && height() < frameHeight + rows * minRowHeight
        ? Picture::Network
        : chosen;
}

void StageView::setContext(const SceneContext& given) {
    SceneContext next = given;
    next.hasLostWorkers = context().hasLostWorkers;
    if (m_switch)
        next.picture = chosenPicture();
    if (next == context())
        return;
    m_annotator.setContext(m_scenario, next);
    if (m_plane == Plane::Idle && !m_unfinished)
        showIdle();
    else
        updateFrame(m_frame.at);
    rebuild();
}

void StageView::showIdle() {
    m_plane = Plane::Idle;
    m_sceneIsStale = true;
    clearCaption();
    m_frame = idleFrame(m_scenario);
    const bool isOutOfMemory = showsOutOfMemory(m_scenario, context());
    if (isOutOfMemory)
        m_frame = m_annotator.annotatedLive(m_frame);
    if (!m_asks || isOutOfMemory)
        return update();
    const std::vector<Fault> faults = runErrors(m_scenario);
    m_caption.prompt = m_starting ? tr("Starting")
        : faults.empty()          ? tr("Press Run")
                                  : tr("Not ready yet");
    m_caption.promptDetail = m_starting && needsSimulation(m_scenario)
        ? tr("The first step is being simulated.")
        : m_starting      ? tr("The processes are starting and connecting.")
        : !faults.empty() ? errorText(faults.front())
        : scriptOf(m_scenario)
        ? tr("The recorded calls of the script are simulated on this cluster.")
        : !supports(m_scenario, Capability::BuiltInMessages)
        ? tr("The workers communicate as your Python code says.")
        : m_scenario.notes.empty() ? summaryOfSetup(m_scenario.architecture)
                                   : notesText(m_scenario);
    update();
}

void StageView::setStarting(bool starting) {
    if (std::exchange(m_starting, starting) != starting && m_plane == Plane::Idle && !m_unfinished)
        showIdle();
}

void StageView::setLive(const LiveState& live) {
    if (live.empty())
        return;
    if (m_plane != Plane::Live) {
        m_plane = Plane::Live;
        clearCaption();
    }
    m_live = live;
    m_caption.badge = tr("data rates");
    useSettingsAt(Time::max());
    updateFrame({});
    update();
}

void StageView::setUnfinished(std::optional<StageFrame> frame) {
    if (!frame && !m_unfinished)
        return;
    m_unfinished = std::move(frame);
    if (m_painter && needsNetwork() != m_showsNetwork)
        rebuild();
    if (m_unfinished) {
        clearCaption();
        useSettingsAt(Time::max());
    } else if (m_plane == Plane::Idle) {
        return showIdle();
    } else if (m_plane == Plane::Lens) {
        useSettingsAt(m_slice->round.begin);
    }
    updateFrame(m_slice->round.end);
    update();
}

void StageView::showStopped(const LatestCalls& calls) {
    m_plane = Plane::Stopped;
    m_unfinished.reset();
    clearCaption();
    m_frame = stoppedCodeFrame(m_scenario, calls);
    update();
}

void StageView::setSlice(const RoundSlice& slice) {
    showSlice(std::make_shared<const RoundSlice>(slice), nullptr);
}

void StageView::showSlice(const RoundSlicePointer& shared, const LensPlayer* player) {
    const RoundSlice& slice = *shared;
    if (slice.empty())
        return;
    if (m_plane != Plane::Lens) {
        m_plane = Plane::Lens;
        clearCaption();
    }
    m_slice = shared;
    m_sceneIsStale = true;
    useSettingsAt(slice.round.begin);
    m_index = player && player->scenario() == m_scenario ? player->index()
                                                         : SliceIndex(slice, m_scenario);
    updateFrame(slice.round.begin);
    update();
}

/// What is pointed at outlives what is shown.
void StageView::clearCaption() {
    if (m_painter && needsNetwork() != m_showsNetwork)
        rebuild();
    StageCaption kept;
    kept.pointedAt = m_caption.pointedAt;
    kept.pointer = m_caption.pointer;
    m_caption = kept;
}

void StageView::setMoment(Time moment, const QString& badge) {
    if (m_plane == Plane::Stopped && !m_slice->empty())
        m_plane = Plane::Lens;
    if (m_plane != Plane::Lens)
        return;
    m_caption.badge = m_showsScale ? badge : m_isPreview ? tr("Press Run to start") : QString();
    m_caption.isSimulated = m_isPreview;
    m_caption.isReplay = !m_showsScale && !m_unfinished;
    updateFrame(moment);
    update();
}

void StageView::setMarksContributions(bool marks) {
    if (std::exchange(m_marksContributions, marks) != marks)
        rebuild();
}

/// A scene needs a complete step, which a stalled run lacks.
bool StageView::needsNetwork() const {
    return (m_plane == Plane::Live || (m_unfinished && hasScene(m_scenario, context())))
        && !showsOutOfMemory(m_scenario, context());
}

void StageView::rebuild() {
    m_painter = std::make_unique<StagePainter>(
        m_scenario, m_theme, font(), QRectF(rect()), false, context());
    m_painterFont = font();
    m_showsNetwork = needsNetwork();
    if (m_showsNetwork)
        m_painter->showNetwork(m_scenario);
    m_sceneIsStale = true;
    if (!m_marksContributions)
        m_painter->omitContributions();
    m_hadLostWorkers = context().hasLostWorkers;
    placeSwitch();
    m_cards.clear();
    m_ground = {};
    update();
}

void StageView::placeSwitch() {
    const int corner = enlargeButtonWidth(*this);
    const bool offers = m_switch && hasBothPictures(m_scenario, context()) && !m_showsNetwork;
    m_painter->reserveCorner(corner + (offers ? m_switch->sizeHint().width() + 6 : 0));
    if (!m_switch)
        return;
    m_switch->setShowsValues(showsValues(m_scenario, context()));
    m_switch->resize(m_switch->sizeHint());
    m_switch->move(width() - corner - m_switch->width(),
        int(m_painter->layout().header.center().y()) - m_switch->height() / 2);
    m_switch->setVisible(offers);
}

void StageView::giveStepTo(StagePainter& stage) const {
    stage.setContext(m_simulator.completed(context()));
    static const RoundSlice none;
    stage.setStep(m_scenario, m_plane == Plane::Lens ? *m_slice : none, m_index, m_annotator);
}

void StageView::paint(QPainter& painter, const QRectF& area, bool plain) const {
    StagePainter stage(m_scenario, m_theme, font(), area, plain, context());
    if (needsNetwork())
        stage.showNetwork(m_scenario);
    giveStepTo(stage);
    stage.paintGround(painter);
    StageCaption caption = m_caption;
    caption.highlighted = noRank;
    stage.paintMoment(painter, m_frame, caption);
}

void StageView::paintEvent(QPaintEvent*) {
    if (!m_painter || m_hadLostWorkers != context().hasLostWorkers)
        rebuild();
    if (const double ratio = devicePixelRatioF();
        m_ground.isNull() || m_ground.devicePixelRatio() != ratio) {
        m_cards.clear();
        m_ground = QPixmap(size() * ratio);
        m_ground.setDevicePixelRatio(ratio);
        m_ground.fill(Qt::transparent);
        QPainter ground(&m_ground);
        m_painter->paintGround(ground);
    }
    if (std::exchange(m_sceneIsStale, false)) {
        if (m_switch && m_plane == Plane::Lens)
            m_simulator.request(
                wantedSimulations(m_initialScenario, m_annotator.values(), context()),
                m_slice->round.step);
        giveStepTo(*m_painter);
    }
    QPainter painter(this);
    painter.drawPixmap(0, 0, m_ground);
    m_painter->paintMoment(painter, m_frame, m_caption, &m_cards);
    paintSelected(painter);
}

void StageView::resizeEvent(QResizeEvent*) {
    setContext(context());
    rebuild();
}

void StageView::setSelection(Selection* selection) {
    m_selection = selection;
    connect(selection, &Selection::changed, this, [this] {
        setHighlighted(selectedNode());
        StageAccessible::tellSelected(this);
        update();
    });
}

QRectF StageView::cardOf(Rank rank) const {
    const auto place = static_cast<std::size_t>(rank);
    return m_painter && place < m_painter->layout().cards.size()
        ? m_painter->layout().cards[place].rect
        : QRectF();
}

Rank StageView::selectedNode() const {
    const bool node = m_selection
        && (m_selection->current().what == Selected::What::Node
            || m_selection->current().what == Selected::What::Wait);
    return node ? m_selection->current().node : noRank;
}

/// The message that is selected, while it is on its way.
void StageView::paintSelected(QPainter& painter) const {
    if (!m_selection || m_plane != Plane::Lens
        || m_selection->current().what != Selected::What::Message)
        return;
    const Selected& selected = m_selection->current();
    painter.setRenderHint(QPainter::Antialiasing);
    for (const MessageFrame& message : m_frame.messages)
        if (Selected::ofMessage(m_slice->messages[message.index]) == selected)
            m_painter->paintSelected(painter, m_frame, message.index);
}

void StageView::setHighlighted(Rank rank) {
    if (rank == m_caption.highlighted)
        return;
    m_caption.highlighted = rank;
    update();
}

void StageView::pointAt(Rank node, const QString& number) {
    m_caption.pointedAt = node;
    m_caption.pointer = number;
    update();
}

QString StageView::factsOf(Rank node) const {
    const int workers = m_scenario.cluster.workers;
    if (m_unfinished && static_cast<std::size_t>(node) < m_frame.nodes.size())
        return capital(longName(node, workers)) + u'\n'
            + nodeInWords(m_frame.nodes[static_cast<std::size_t>(node)]);
    return m_plane == Plane::Lens ? nodeFacts(node, m_frame, *m_slice, m_index)
        : m_plane == Plane::Live  ? nodeFacts(node, m_frame, m_live, workers)
                                  : longName(node, workers);
}

/// The words of the picture itself.
QString StageView::writtenAt(const QPointF& point) const {
    const StageLayout& layout = m_painter->layout();
    if (layout.header.contains(point))
        return m_frame.headline;
    const TrafficSentence traffic
        = layout.middle.contains(point) ? trafficSentence(m_scenario) : TrafficSentence();
    return QStringList{traffic.before, traffic.number, traffic.after}.join(u' ').trimmed();
}

QString StageView::wordsAt(const QPointF& point) const {
    const bool thing = !m_painter || thingAt(point).what != Selected::What::Nothing;
    return thing ? factsAt(point) : writtenAt(point);
}

QString StageView::factsAt(const QPointF& point) const {
    if (!m_painter)
        return {};
    if (const Rank rank = m_painter->nodeAt(point); rank != noRank)
        return factsOf(rank);
    const Link link = m_painter->linkAt(point, m_frame);
    return link.from == noRank ? explained(writtenAt(point)) : factsOf(link);
}

QString StageView::factsOf(Link link) const {
    return m_plane == Plane::Lens && !m_unfinished ? linkFacts(link, m_frame, *m_slice, m_index)
                                                   : linkFacts(link, m_frame, workers());
}

void StageView::mousePressEvent(QMouseEvent* event) {
    if (event->button() != Qt::LeftButton || !m_painter)
        return QWidget::mousePressEvent(event);
    const QPointF point = event->position();
    setFocus(Qt::MouseFocusReason); // the menu key means the card that was clicked
    QHelpEvent facts(QEvent::ToolTip, point.toPoint(), event->globalPosition().toPoint());
    QCoreApplication::sendEvent(this, &facts); // a touch screen has no hover
    if (m_selection && m_plane != Plane::Idle)
        m_selection->select(thingAt(point));
    if (const Rank rank = m_painter->nodeAt(point); rank != noRank)
        emit nodeClicked(rank);
    else if (const Link link = m_painter->linkAt(point, m_frame); link.from != noRank)
        emit linkClicked(link);
}

void StageView::mouseMoveEvent(QMouseEvent* event) {
    if (!m_painter)
        return;
    const Rank rank = m_painter->nodeAt(event->position());
    setHighlighted(rank != noRank ? rank : selectedNode());
    const bool something
        = rank != noRank || m_painter->linkAt(event->position(), m_frame).from != noRank;
    setCursor(something ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void StageView::leaveEvent(QEvent*) {
    setHighlighted(selectedNode());
}

bool StageView::event(QEvent* event) {
    if (event->type() == QEvent::FontChange && font() != m_painterFont)
        rebuild();
    return TellingWidget::event(event);
}

QString StageView::description() const {
    const QString words = stageInWords(m_frame, m_scenario);
    return showsMemory(m_scenario, context())
        ? memoryInWords(m_scenario, context()) + u' ' + words
        : (words + u' ' + (m_painter ? m_painter->description() : QString())).trimmed();
}

} // namespace ringside
