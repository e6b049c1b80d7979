// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QFontMetricsF>
#include <QPaintDevice>
#include <QPaintEngine>
#include <QPainter>

#include <vector>

namespace ringside {

/// A text as it was painted.
struct MeasuredWords {
    QString text;
    /// Height of its letters' bodies in pixels: of small letters, or of capitals and digits where
    /// there are no others.
    double body = 0;
    QRectF box; ///< around the bodies, where they were painted
    double pixels = 0; ///< the size of its font
};

/// Paints nothing and measures every text that is painted on it.
class WordMeter : public QPaintDevice {
public:
    explicit WordMeter(const QSize& size)
        : m_size(size) { }
    QPaintEngine* paintEngine() const override { return &m_engine; }
    const std::vector<MeasuredWords>& words() const { return m_engine.found; }

protected:
    int metric(PaintDeviceMetric metric) const override {
        switch (metric) {
        case PdmWidth:
            return m_size.width();
        case PdmHeight:
            return m_size.height();
        case PdmDpiX:
        case PdmDpiY:
        case PdmPhysicalDpiX:
        case PdmPhysicalDpiY:
            return 96;
        case PdmDepth:
            return 32;
        case PdmDevicePixelRatio:
            return 1;
        case PdmDevicePixelRatioScaled:
            return int(devicePixelRatioFScale());
        default:
            return QPaintDevice::metric(metric);
        }
    }

private:
    struct Engine : QPaintEngine {
        Engine()
            : QPaintEngine(AllFeatures) { }
        bool begin(QPaintDevice*) override { return true; }
        bool end() override { return true; }
        void updateState(const QPaintEngineState& now) override {
            if (now.state() & DirtyTransform)
                m_transform = now.transform();
        }
        void drawPixmap(const QRectF&, const QPixmap&, const QRectF&) override { }
        void drawPath(const QPainterPath&) override { }
        void drawPolygon(const QPointF*, int, PolygonDrawMode) override { }
        Type type() const override { return User; }
        void drawTextItem(const QPointF& at, const QTextItem& item) override {
            const QString text = item.text().simplified();
            if (text.isEmpty())
                return;
            const bool small = text.toUpper() != text;
            const QFontMetricsF metrics(item.font());
            const double body = small ? metrics.xHeight() : metrics.capHeight();
            const QRectF box
                = m_transform.mapRect(QRectF(at.x(), at.y() - body, item.width(), body));
            found.push_back(
                {text, body * m_transform.m22(), box, item.font().pixelSize() * m_transform.m22()});
        }
        std::vector<MeasuredWords> found;

    private:
        QTransform m_transform;
    };
    QSize m_size;
    mutable Engine m_engine;
};

} // namespace ringside
