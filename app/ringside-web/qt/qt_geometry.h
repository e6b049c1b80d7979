// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <algorithm>
#include <cmath>
#include <concepts>

inline int qRound(double value) {
    return int(std::lround(value));
}

template <typename Number>
class QPointOf {
public:
    constexpr QPointOf() = default;
    constexpr QPointOf(Number x, Number y)
        : m_x(x)
        , m_y(y) { }
    constexpr Number x() const { return m_x; }
    constexpr Number y() const { return m_y; }
    friend QPointOf operator+(QPointOf a, QPointOf b) { return {a.m_x + b.m_x, a.m_y + b.m_y}; }
    friend QPointOf operator-(QPointOf a, QPointOf b) { return {a.m_x - b.m_x, a.m_y - b.m_y}; }
    // Qt rounds the coordinates of a scaled QPoint, so only QPointF can be scaled here.
    friend QPointOf operator*(QPointOf a, double k) {
        static_assert(
            std::floating_point<Number>, "The Qt subset does not support scaling a QPoint.");
        return {a.m_x * k, a.m_y * k};
    }
    friend QPointOf operator*(double k, QPointOf a) { return a * k; }
    friend QPointOf operator/(QPointOf a, double k) {
        static_assert(
            std::floating_point<Number>, "The Qt subset does not support scaling a QPoint.");
        return {a.m_x / k, a.m_y / k};
    }
    QPointOf operator-() const { return {-m_x, -m_y}; }
    QPointOf& operator+=(QPointOf other) { return *this = *this + other; }
    QPointOf& operator-=(QPointOf other) { return *this = *this - other; }
    bool operator==(const QPointOf& other) const {
        return isClose(m_x, other.m_x) && isClose(m_y, other.m_y);
    }

private:
    /// Qt's fuzzy comparison.
    static bool isClose(double a, double b) {
        return std::abs(a - b) * 1e12
            <= (a == 0 || b == 0 ? 1 : std::min(std::abs(a), std::abs(b)));
    }

    Number m_x = 0, m_y = 0;
};
using QPoint = QPointOf<int>;
using QPointF = QPointOf<double>;

class QSizeF {
public:
    constexpr QSizeF() = default;
    constexpr QSizeF(double width, double height)
        : m_width(width)
        , m_height(height) { }
    constexpr double width() const { return m_width; }
    constexpr double height() const { return m_height; }
    void setHeight(double height) { m_height = height; }
    friend QSizeF operator*(QSizeF a, double k) { return {a.m_width * k, a.m_height * k}; }
    friend QSizeF operator*(double k, QSizeF a) { return a * k; }
    friend QSizeF operator+(QSizeF a, QSizeF b) {
        return {a.m_width + b.m_width, a.m_height + b.m_height};
    }

private:
    double m_width = -1, m_height = -1;
};

class QRectF {
public:
    QRectF() = default;
    QRectF(double x, double y, double width, double height)
        : m_x(x)
        , m_y(y)
        , m_width(width)
        , m_height(height) { }
    QRectF(QPointF corner, QSizeF size)
        : QRectF(corner.x(), corner.y(), size.width(), size.height()) { }
    QRectF(QPointF from, QPointF to)
        : QRectF(from.x(), from.y(), to.x() - from.x(), to.y() - from.y()) { }

    double x() const { return m_x; }
    double y() const { return m_y; }
    double left() const { return m_x; }
    double top() const { return m_y; }
    double right() const { return m_x + m_width; }
    double bottom() const { return m_y + m_height; }
    double width() const { return m_width; }
    double height() const { return m_height; }
    QSizeF size() const { return {m_width, m_height}; }
    QPointF topLeft() const { return {m_x, m_y}; }
    QPointF bottomRight() const { return {right(), bottom()}; }
    QPointF center() const { return {m_x + m_width / 2, m_y + m_height / 2}; }
    bool isEmpty() const { return m_width <= 0 || m_height <= 0; }
    bool isNull() const { return m_width == 0 && m_height == 0; }

    void setHeight(double height) { m_height = height; }
    void setTop(double y) { adjust(0, y - m_y, 0, 0); }
    void setBottom(double y) { m_height = y - m_y; }
    /// For rectangles without a negative size.
    QRectF operator|(const QRectF& other) const {
        if (m_width == 0 && m_height == 0)
            return other;
        if (other.m_width == 0 && other.m_height == 0)
            return *this;
        const double x = std::min(m_x, other.m_x), y = std::min(m_y, other.m_y);
        return {x, y, std::max(right(), other.right()) - x, std::max(bottom(), other.bottom()) - y};
    }
    QRectF adjusted(double dx1, double dy1, double dx2, double dy2) const {
        return {m_x + dx1, m_y + dy1, m_width + dx2 - dx1, m_height + dy2 - dy1};
    }
    void adjust(double dx1, double dy1, double dx2, double dy2) {
        *this = adjusted(dx1, dy1, dx2, dy2);
    }
    QRectF translated(QPointF by) const { return {topLeft() + by, size()}; }
    QRectF translated(double dx, double dy) const { return translated({dx, dy}); }
    void translate(auto... by) { *this = translated(by...); }
    void moveCenter(QPointF to) { translate(to - center()); }

    bool contains(QPointF point) const {
        const QRectF a = normalized();
        return !a.isEmpty() && point.x() >= a.m_x && point.x() <= a.right() && point.y() >= a.m_y
            && point.y() <= a.bottom();
    }
    bool contains(const QRectF& other) const {
        return !other.normalized().isEmpty() && contains(other.topLeft())
            && contains(other.bottomRight());
    }
    bool intersects(const QRectF& other) const {
        const QRectF a = normalized(), b = other.normalized();
        return !a.isEmpty() && !b.isEmpty() && a.m_x < b.right() && b.m_x < a.right()
            && a.m_y < b.bottom() && b.m_y < a.bottom();
    }
    QRectF& operator|=(const QRectF& other) {
        if (isNull() || other.isNull())
            return isNull() ? *this = other : *this;
        const QRectF a = normalized(), b = other.normalized();
        return *this = {QPointF(std::min(a.m_x, b.m_x), std::min(a.m_y, b.m_y)),
                   QPointF(std::max(a.right(), b.right()), std::max(a.bottom(), b.bottom()))};
    }

private:
    QRectF normalized() const {
        return {
            std::min(m_x, right()), std::min(m_y, bottom()), std::abs(m_width), std::abs(m_height)};
    }

    double m_x = 0, m_y = 0, m_width = 0, m_height = 0;
};

class QLineF {
public:
    QLineF() = default;
    QLineF(QPointF from, QPointF to)
        : m_from(from)
        , m_to(to) { }
    QLineF(double x1, double y1, double x2, double y2)
        : QLineF({x1, y1}, {x2, y2}) { }
    QPointF p1() const { return m_from; }
    QPointF p2() const { return m_to; }
    double x1() const { return m_from.x(); }
    double y1() const { return m_from.y(); }
    double x2() const { return m_to.x(); }
    double y2() const { return m_to.y(); }
    double length() const { return std::hypot(x2() - x1(), y2() - y1()); }
    bool isNull() const { return m_from == m_to; }
    QPointF pointAt(double share) const { return m_from + (m_to - m_from) * share; }
    QLineF translated(QPointF by) const { return {m_from + by, m_to + by}; }
    void translate(QPointF by) { *this = translated(by); }

private:
    QPointF m_from, m_to;
};
