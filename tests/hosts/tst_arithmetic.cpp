// SPDX-License-Identifier: GPL-3.0-or-later
// Machines share a run if their arithmetic agrees, whatever their versions of glibc.
#include "engine/hosts/arithmetic.h"
#include "engine/hosts/introduction.h"

#include <QTest>

#include <cfenv>

using namespace ringside;

namespace {

Introduction lab(const char* glibc, const char* fingerprint, const char* maths = "x86-64-v3") {
    return {.name = "lab", .maths = maths, .library = glibc, .arithmetic = fingerprint};
}

} // namespace

class Arithmetic : public QObject {
    Q_OBJECT

private slots:
    void theFingerprintIsRepeatableAndSent() {
        const Introduction received = introductionFromJson(toJson(introduceThisMachine("1.0")));
        QCOMPARE(received.arithmetic.size(), 16U);
        QCOMPARE(received.arithmetic, arithmeticFingerprint());
    }

    void theFingerprintNoticesRounding() {
        std::fesetround(FE_UPWARD);
        const std::string upward = arithmeticFingerprint();
        std::fesetround(FE_TONEAREST);
        QVERIFY(upward != arithmeticFingerprint());
    }

    void fingerprintsDecide() {
        QCOMPARE(refusalOf(lab("2.41", "a"), lab("2.36", "a")), "");
        QCOMPARE(refusalOf(lab("2.41", "a", "x86-64-v4"), lab("2.36", "a")), "");
        QCOMPARE(refusalOf(lab("2.41", "a", "baseline"), lab("2.36", "a", "baseline")), "");
        QCOMPARE(refusalOf(lab("2.41", "a"), lab("2.36", "b")),
            "the mathematical functions of lab (glibc 2.41) round differently from the "
            "coordinator's (glibc 2.36), so results would not be bit-identical");
        QVERIFY(!refusalOf(lab("2.36", "a"), lab("2.36", "b")).empty());
    }

    void aFingerprintOfOtherVariantsIsIgnored() {
        const Introduction coordinator = lab("2.36", "a", "baseline");
        QCOMPARE(refusalOf(lab("2.36", "b"), coordinator), "");
        QVERIFY(refusalOf(lab("2.41", "a"), coordinator).ends_with("-AVX2,-FMA,-AVX512F"));
    }
};

QTEST_GUILESS_MAIN(Arithmetic)
#include "tst_arithmetic.moc"
