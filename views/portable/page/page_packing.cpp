// SPDX-License-Identifier: GPL-3.0-or-later
#include "views/portable/page/page_packing.h"

#include <QByteArray>

namespace ringside {

std::string packedText(const std::string& data) {
    constexpr qsizetype lengthBytes = 4; // Qt puts them before the zlib stream
    return qCompress(QByteArray::fromStdString(data), 9).mid(lengthBytes).toBase64().toStdString();
}

} // namespace ringside
