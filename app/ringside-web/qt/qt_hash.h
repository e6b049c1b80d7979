// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/ringside-web/qt/qt_string.h"

#include <cstdint>

using QByteArrayView = std::string_view;

class QByteArray : public std::string {
public:
    using std::string::string;
    static QByteArray fromStdString(const std::string& bytes) {
        return {bytes.begin(), bytes.end()};
    }
    std::string toStdString() const { return *this; }
    QByteArray toHex() const;
};

class QCryptographicHash {
public:
    enum Algorithm : std::uint8_t { Sha256 };

    explicit QCryptographicHash(Algorithm) { }
    void addData(QByteArrayView bytes) { m_bytes += bytes; }
    QByteArray result() const { return hash(m_bytes, Sha256); }
    static QByteArray hash(QByteArrayView bytes, Algorithm);

private:
    std::string m_bytes;
};
