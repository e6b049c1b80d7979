// SPDX-License-Identifier: GPL-3.0-or-later
// What machines may know of each other's nodes, and when.
#include "engine/coupling/board.h"
#include "engine/hosts/board_mirror.h"
#include "engine/hosts/bound_book.h"
#include "engine/hosts/leash_mirror.h"
#include "engine/process/run_directory.h"
#include "engine/run/leash.h"
#include "engine/scenario/cluster/placement.h"

#include <QTest>

using namespace ringside;

namespace {

struct Silence final : Waker {
    void wake(Rank) override { }
};

Time ms(std::int64_t count) {
    return Time{count * 1'000'000'000};
}

/// Of flying frames boards keep 2^20 ps, rounded down.
Time onBoard(Time time) {
    return Time{time.ps >> 20 << 20};
}

/// Nodes 0 and 1 here, 2 elsewhere.
struct Machine {
    Silence silence;
    Board board{3};
    SharedCoupling<std::atomic> first{board.words(), 0, silence};
    SharedCoupling<std::atomic> second{board.words(), 1, silence};
    BoardMirror mirror{board.words(), {true, true, false}, silence};

    void publish(SharedCoupling<std::atomic>& node, Time next) {
        node.publish({{next}, {next}, next, {}});
    }
    Time shownOfThird() const { return Time{board.words().node(2).send.load()}; }
};

} // namespace

class BoundsOverMachines : public QObject {
    Q_OBJECT
private slots:
    void noWordWhileAFrameIsInLimbo();
    void aPassedFrameHoldsItsReceiverBack();
    void whoDiesByChanceLeavesNobodyWaiting();
    void framesCountUntilTheirMachineHasThem();
    void machinesAskBeforeTheyStandStill();
    void theEndIsTheEndOfAll();
    void aLostMachineHoldsNobodyBack();
    void aLeashHoldsAllMachines();
    void wordsKeepTheirNumbers();
    void neighboursStandTogether();
};

void BoundsOverMachines::noWordWhileAFrameIsInLimbo() {
    Machine machine;
    machine.publish(machine.first, ms(5));
    machine.publish(machine.second, ms(7));
    const auto word = machine.mirror.news();
    QVERIFY(word);
    QCOMPARE(word->bounds[0].send.due, ms(5));
    QVERIFY(!machine.mirror.news()); // nothing is new
    machine.board.words().node(0).now.store(ms(4).ps); // for which nobody waits
    QVERIFY(!machine.mirror.news(1'000'000));
    QVERIFY(machine.mirror.news(10'000'000));
    QVERIFY(!machine.mirror.news(20'000'000));
    machine.first.announce(2, ms(6), ms(6));
    machine.publish(machine.first, ms(20)); // as if it had nothing to do with the frame
    QVERIFY(!machine.mirror.news());
    QCOMPARE(machine.mirror.pass(2, 0, 1), onBoard(ms(6)));
    const auto next = machine.mirror.news();
    QVERIFY(next);
    QCOMPARE(next->bounds[0].send.due, ms(20));
}

void BoundsOverMachines::aPassedFrameHoldsItsReceiverBack() {
    Machine machine;
    const auto others = [](std::uint64_t taken, Time third) {
        BoundWord word{taken, false, ms(1000), std::vector<NodeBound>(3)};
        word.bounds[2] = NodeBound::ofFrame(third);
        return word;
    };
    machine.mirror.hear(others(0, ms(50)));
    QCOMPARE(machine.shownOfThird(), ms(50));
    machine.first.announce(2, ms(6), ms(6));
    machine.mirror.pass(2, 0, 1);
    QCOMPARE(machine.shownOfThird(), onBoard(ms(6)));
    machine.mirror.hear(others(0, ms(60))); // written before the frame came there
    QCOMPARE(machine.shownOfThird(), onBoard(ms(6)));
    const std::uint64_t scans = machine.board.words().run->sends.load();
    machine.mirror.hear(others(1, ms(60)));
    QCOMPARE(machine.shownOfThird(), ms(60));
    QCOMPARE(machine.board.words().run->sends.load(), scans);
    machine.mirror.hear(others(1, ms(55)));
    QCOMPARE(machine.shownOfThird(), ms(55));
    QCOMPARE(machine.board.words().run->sends.load(), scans + 1); // who looks begins again
}

void BoundsOverMachines::whoDiesByChanceLeavesNobodyWaiting() {
    Machine machine;
    machine.publish(machine.first, ms(5));
    machine.publish(machine.second, ms(7));
    machine.first.announce(2, ms(6), ms(6)); // and ends before the frame leaves
    machine.second.announce(2, ms(8), ms(8));
    machine.mirror.bury(0);
    QVERIFY(!machine.mirror.news()); // the other frame is on its way
    machine.mirror.pass(2, 1, 1);
    const auto word = machine.mirror.news();
    QVERIFY(word);
    QVERIFY(word->states[0].gone);
    QCOMPARE(word->bounds[0].send, Moment::never());
    QCOMPARE(word->bounds[1].send.due, ms(7));
    QVERIFY(machine.mirror.isWrittenOff(0, 2)); // should it come all the same
    QVERIFY(!machine.mirror.isWrittenOff(1, 2));
    machine.mirror.renew(0);
    QVERIFY(!machine.mirror.isWrittenOff(0, 2));
}

namespace {

/// Of two nodes, the one that is there.
MachineWord wordOf(std::uint64_t taken, Rank rank, Time next, bool finished = false) {
    MachineWord word{taken, std::vector<NodeBound>(2), std::vector<NodeProgress>(2)};
    word.bounds[static_cast<std::size_t>(rank)] = NodeBound::ofFrame(next);
    word.states[static_cast<std::size_t>(rank)] = {.next = next, .finished = finished};
    return word;
}

std::optional<BoundWord> newsFor(BoundBook& book, int machine) {
    return book.newsFor(machine, Time{}, false, book.isOver());
}

} // namespace

void BoundsOverMachines::framesCountUntilTheirMachineHasThem() {
    BoundBook book({0, 1}, 2);
    book.hear(0, wordOf(0, 0, ms(9)));
    QVERIFY(!book.isComplete()); // nobody knows where node 1 is
    book.hear(1, wordOf(0, 1, ms(30)));
    QVERIFY(book.isComplete());
    QCOMPARE(newsFor(book, 0)->bounds[1].send.due, ms(30));
    QCOMPARE(newsFor(book, 1)->bounds[0].send.due, ms(9));
    book.pass(0, {1, ms(10)}, 1);
    QVERIFY(!newsFor(book, 0)); // who sent it knows
    QCOMPARE(book.states()[1].next, ms(10));
    QVERIFY(book.states()[0].awaits); // as everybody does until it is there
    book.hear(1, wordOf(0, 1, ms(40))); // before the frame came there
    QVERIFY(!newsFor(book, 0));
    book.hear(1, wordOf(1, 1, ms(40)));
    const auto news = newsFor(book, 0);
    QVERIFY(news);
    QCOMPARE(news->taken, std::uint64_t(1));
    QCOMPARE(news->bounds[1].send.due, ms(40));
    QVERIFY(!book.states()[0].awaits);
}

void BoundsOverMachines::machinesAskBeforeTheyStandStill() {
    BoundBook book({0, 1}, 2);
    book.hear(0, wordOf(0, 0, ms(9)));
    book.hear(1, wordOf(0, 1, ms(9)));
    QCOMPARE(book.newsFor(0, ms(100), false, false)->limit, ms(100));
    QVERIFY(!book.newsFor(0, ms(110), false, false)); // not worth a word,
    QCOMPARE(book.newsFor(0, ms(110), true, false)->limit, ms(110)); // but if there is no more
    QCOMPARE(book.newsFor(0, ms(200), false, false)->limit, ms(200));
    QCOMPARE(book.newsFor(0, ms(199), false, false)->limit, ms(199)); // somebody holds them
}

void BoundsOverMachines::theEndIsTheEndOfAll() {
    BoundBook book({0, 1}, 2);
    book.hear(0, wordOf(0, 0, Time::max(), true));
    book.pass(0, {1, Time::max()}, 1);
    book.hear(1, wordOf(0, 1, Time::max(), true));
    QVERIFY(!newsFor(book, 0)->over); // a frame is under way
    book.hear(1, wordOf(1, 1, Time::max(), true));
    QVERIFY(newsFor(book, 0)->over);
    QVERIFY(newsFor(book, 1)->over);
    QVERIFY(!newsFor(book, 0));
}

void BoundsOverMachines::aLostMachineHoldsNobodyBack() {
    BoundBook book({0, 1}, 2);
    book.hear(0, wordOf(0, 0, ms(9)));
    book.hear(1, wordOf(0, 1, ms(9)));
    book.pass(0, {1, ms(10)}, 1);
    book.lose(1);
    QCOMPARE(newsFor(book, 0)->bounds[1].send, Moment::never());
    QVERIFY(book.states()[1].gone);
    QVERIFY(!book.states()[0].awaits);
    book.hear(0, wordOf(0, 0, Time::max(), true));
    QVERIFY(newsFor(book, 0)->over);
}

/// The leash of a run knows nothing of machines: it holds stand-ins.
void BoundsOverMachines::aLeashHoldsAllMachines() {
    const RunDirectory directory;
    Leash leash(directory.path(), 2, Leash::fullSpeed);
    LeashMirror mirror(directory.path(), 2, leash.board());
    std::vector<NodeProgress> states{{.next = ms(20)}, {.next = ms(30)}};
    mirror.show(states);
    QCOMPARE(mirror.let(), Time{}); // it has not begun
    QVERIFY(mirror.isTight());
    leash.stopAt(ms(40));
    leash.begin();
    QCOMPARE(mirror.let(), ms(40));
    leash.stopAt(Time::max());
    QCOMPARE(mirror.let(), ms(30) + aheadOfAll);
    QVERIFY(!mirror.isTight());
    QCOMPARE(leash.reached(), ms(20));
    QVERIFY(mirror.awaitCalls(true));
    QCOMPARE(leash.hold(), ms(30) + aheadOfAll);
    QVERIFY(!mirror.awaitCalls(false)); // it has called
    QVERIFY(mirror.hasNews());
    QCOMPARE(mirror.let(), ms(30) + aheadOfAll);

    leash.ordered(1);
    QVERIFY(!leash.allHaveObeyed());
    states[1] = {.next = ms(35), .obeyed = 1, .awaits = true};
    mirror.show(states);
    QVERIFY(leash.allHaveObeyed());
    QVERIFY(!leash.nothingIsUnderWay());
    QCOMPARE(mirror.takeBuried(), std::vector<Rank>());
    leash.bury(1);
    QCOMPARE(mirror.takeBuried(), std::vector<Rank>({1}));
    QCOMPARE(mirror.takeBuried(), std::vector<Rank>());
    QVERIFY(leash.nothingIsUnderWay());
    states[1] = {.next = Time::max(), .finished = true, .gone = true};
    states[0] = {.next = Time::max(), .finished = true};
    mirror.show(states);
    QVERIFY(leash.hasFinished(0));
    QCOMPARE(leash.reached(), Time::max());
    leash.keepOpen(true);
    QVERIFY(mirror.isOpen());
}

void BoundsOverMachines::wordsKeepTheirNumbers() {
    const BoundWord word{7, true, ms(9), {{{ms(3), 12}, ms(4), ms(5)}, {}}};
    const auto read = decodeBoundWord(encodeWord(word), 2);
    QVERIFY(read);
    QCOMPARE(read->taken, word.taken);
    QCOMPARE(read->over, true);
    QCOMPARE(read->limit, word.limit);
    QVERIFY(read->bounds == word.bounds);
    QVERIFY(!decodeBoundWord(encodeWord(word), 3));
    QVERIFY(!decodeBoundWord(encodeWord(word), 1));
    MachineWord other{8, word.bounds, {{ms(3), ms(2), 4, 5, true, false, true}, {.gone = true}}};
    QVERIFY(decodeMachineWord(encodeWord(other), 2) == other);
    QVERIFY(!decodeMachineWord(encodeWord(other), 1));
}

void BoundsOverMachines::neighboursStandTogether() {
    QCOMPARE(placeNodes(4, {8}), std::vector<int>({0, 0, 0, 0}));
    QCOMPARE(placeNodes(5, {2, 2}), std::vector<int>({0, 0, 0, 1, 1}));
    QCOMPARE(placeNodes(4, {64, 1, 1}), std::vector<int>({0, 0, 1, 2}));
    QCOMPARE(placeNodes(8, {4, 8, 4}), std::vector<int>({0, 0, 1, 1, 1, 1, 2, 2}));
}

QTEST_GUILESS_MAIN(BoundsOverMachines)
#include "tst_bounds.moc"
