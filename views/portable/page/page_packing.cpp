// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_packing.h"

#include <QByteArray>

namespace ringside {

std::string packedText(const std::string& data) {
    constexpr qsizetype head = 4 + 2, tail = 4; // Qt's length and zlib's header; its checksum
    const QByteArray deflated = qCompress(QByteArray::fromStdString(data), 9);
    return std::to_string(data.size()) + ' '
        + deflated.mid(head, deflated.size() - head - tail).toBase64().toStdString();
}

} // namespace ringside
