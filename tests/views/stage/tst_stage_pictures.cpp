// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/paths.h"
#include "tests/views/moment/synthetic_rounds.h"
#include "tests/views/stage/synthetic_stage.h"
#include "views/stage/stage_view.h"

#include <QBuffer>
#include <QFile>
#include <QSvgGenerator>
#include <QTest>

using namespace ringside;

namespace {

bool saving() {
    return qEnvironmentVariableIsSet("RINGSIDE_SAVE_PNG");
}

} // namespace

class TestStagePictures : public QObject {
    Q_OBJECT
private slots:
    void initTestCase() {
        QFont font(QStringLiteral("Noto Sans"));
        font.setPixelSize(13);
        QApplication::setFont(font);
    }

    void paintsOnPaper() {
        auto view = viewOf(ArchitectureKind::Ring, 4, {748, 500}, Theme::light());
        const RoundSlice slice = ringRound({0.020, 0.020, 0.020, 0.030});
        view->setSlice(slice);
        view->setMoment(after(slice, 0.0316), QStringLiteral("1 s on screen = 400 µs"));
        QByteArray bytes;
        QBuffer buffer(&bytes);
        QSvgGenerator generator;
        generator.setOutputDevice(&buffer);
        generator.setSize({748, 500});
        generator.setViewBox(QRect(0, 0, 748, 500));
        {
            QPainter painter(&generator);
            view->paint(painter, QRectF(0, 0, 748, 500));
        }
        QVERIFY(bytes.contains("reduce-scatter"));
        QVERIFY(!bytes.contains("<image"));
        if (saving()) {
            QFile file(buildPath("stage.svg"));
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(bytes);
        }
    }
};

QTEST_MAIN(TestStagePictures)
#include "tst_stage_pictures.moc"
