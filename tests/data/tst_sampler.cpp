// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/data/dataset.h"
#include "engine/nn/mlp.h"

#include <QtTest>

#include <set>

using namespace ringside;

namespace {

using Indices = std::vector<std::uint32_t>;

Indices batch(Sampler& sampler, Step step, Rank rank) {
    const auto indices = sampler.batch(step, rank);
    return {indices.begin(), indices.end()};
}

/// What all workers together draw in an epoch, in order.
Indices epoch(Sampler& sampler, int workers, Epoch number) {
    Indices result;
    for (Step step = 0; step < sampler.stepsPerEpoch(); ++step)
        for (Rank rank = 0; rank < workers; ++rank)
            std::ranges::copy(sampler.batch(number * sampler.stepsPerEpoch() + step, rank),
                std::back_inserter(result));
    return result;
}

} // namespace

class SamplerTest : public QObject {
    Q_OBJECT

private slots:
    void epochIsAPermutationWithoutTheRemainder() {
        Sampler whole(60, 3, 5, 1);
        QCOMPARE(whole.stepsPerEpoch(), 4);
        for (Epoch number = 0; number < 3; ++number) {
            const Indices drawn = epoch(whole, 3, number);
            QCOMPARE(std::set(drawn.begin(), drawn.end()).size(), std::size_t{60});
            QVERIFY(*std::ranges::max_element(drawn) == 59);
        }
        Sampler rest(67, 3, 5, 1);
        QCOMPARE(rest.stepsPerEpoch(), 4);
        const Indices drawn = epoch(rest, 3, 0);
        QCOMPARE(std::set(drawn.begin(), drawn.end()).size(), std::size_t{60});
    }
    void epochsAndSeedsDiffer() {
        Sampler one(1000, 2, 10, 1), two(1000, 2, 10, 2), same(1000, 2, 10, 1);
        const Indices first = epoch(one, 2, 0);
        QVERIFY(first != epoch(one, 2, 1));
        QVERIFY(first != epoch(two, 2, 0));
        QCOMPARE(first, epoch(same, 2, 0));
    }
    void orderOfCallsDoesNotMatter() {
        Sampler forward(100, 4, 5, 9), jumping(100, 4, 5, 9);
        std::vector<Indices> expected;
        for (Step step = 0; step < 30; ++step)
            expected.push_back(batch(forward, step, step % 4));
        for (const Step step : {29, 3, 4, 5, 14, 2, 9, 10, 0, 29})
            QCOMPARE(batch(jumping, step, step % 4), expected[step]);
    }
    /// The samples of one step are the same set however many workers share them.
    void workersShareTheSameOrder() {
        Sampler one(100, 1, 20, 5), four(100, 4, 5, 5);
        QCOMPARE(epoch(one, 1, 2), epoch(four, 4, 2));
    }
    /// Each place holds each sample about equally often (5 standard deviations of a binomial).
    void shuffleIsEven() {
        constexpr int epochs = 2000, samples = 10;
        std::vector<int> count(samples * samples);
        Sampler sampler(samples, 1, samples, 3);
        for (Epoch number = 0; number < epochs; ++number) {
            const Indices drawn = epoch(sampler, 1, number);
            for (int place = 0; place < samples; ++place)
                ++count[place * samples + drawn[place]];
        }
        for (const int times : count)
            QVERIFY2(std::abs(times - 200) < 5 * std::sqrt(2000 * 0.1 * 0.9),
                qPrintable(QString::number(times)));
    }
    void tooFewSamplesAreAFault() {
        try {
            Sampler(99, 10, 10, 1);
            QFAIL("nothing was thrown");
        } catch (const ScenarioError& error) {
            QCOMPARE(error.faults().at(0).path, std::string("training.batch"));
            QVERIFY(error.faults()[0].sentence.english().find("99") != std::string::npos);
        }
        Sampler sampler(100, 10, 10, 1);
        QVERIFY_EXCEPTION_THROWN(sampler.batch(0, 10), std::invalid_argument);
        QVERIFY_EXCEPTION_THROWN(sampler.batch(-1, 0), std::invalid_argument);
    }

    /// A plain loop learns the embedded data as well as PyTorch's does with the same settings: its
    /// means over four seeds are 0.66, 0.77 and 0.78 after 1, 5 and 10 epochs, one seed differs by
    /// 0.03.
    void plainLoopLearnsFashionMini() {
        std::vector<double> mean(10, 0.0);
        for (std::uint64_t seed = 1; seed <= 4; ++seed) {
            const std::vector<double> accuracy = learnFashionMini(seed);
            std::ranges::transform(
                mean, accuracy, mean.begin(), [](double m, double a) { return m + a / 4; });
        }
        qInfo("accuracy after 1, 5, 10 epochs: %.3f %.3f %.3f", mean[0], mean[4], mean[9]);
        QVERIFY(std::abs(mean[0] - 0.66) < 0.06);
        QVERIFY(std::abs(mean[4] - 0.77) < 0.05);
        QVERIFY(std::abs(mean[9] - 0.78) < 0.05);
    }

private:
    /// Test accuracy after each of ten epochs of 196-64-10, batch 100, rate 0.1.
    static std::vector<double> learnFashionMini(std::uint64_t seed) {
        const auto train = loadDataset({}, Part::Train), test = loadDataset({}, Part::Test);
        const nn::Shape shape{{196, 64, 10}};
        constexpr int size = 100;
        nn::Mlp mlp(shape, size);
        std::vector<float> weights = nn::initialWeights(shape, nn::Initialisation::He, seed);
        std::vector<float> gradient(weights.size()), inputs(size * 196), testInputs(1000 * 196);
        std::vector<std::int32_t> labels(size), testLabels(1000);
        Indices all(1000);
        std::iota(all.begin(), all.end(), 0U);
        test->gather(all, testInputs, testLabels);
        Sampler sampler(train->samples, 1, size, seed);
        std::vector<double> accuracy;
        for (Step step = 0; step < 10 * sampler.stepsPerEpoch(); ++step) {
            train->gather(sampler.batch(step, 0), inputs, labels);
            mlp.gradient(weights, {size, inputs, labels, {}}, gradient);
            nn::sgdStep(weights, gradient, 1, {}, {.learningRate = 0.1F});
            if ((step + 1) % sampler.stepsPerEpoch() == 0)
                accuracy.push_back(
                    mlp.evaluate(weights, {1000, testInputs, testLabels, {}}).accuracy);
        }
        return accuracy;
    }
};

QTEST_GUILESS_MAIN(SamplerTest)
#include "tst_sampler.moc"
