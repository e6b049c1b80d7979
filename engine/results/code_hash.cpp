// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/results/code_hash.h"

#include <QCryptographicHash>

namespace ringside {

std::string codeHash(const PythonCode& code) {
    QCryptographicHash hash(QCryptographicHash::Sha256);
    hash.addData(QByteArrayView(code.source.data(), std::ssize(code.source)));
    return hash.result().toHex().toStdString();
}

} // namespace ringside
