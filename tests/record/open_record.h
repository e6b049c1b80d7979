// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/record/sample_rows.h"
#include "tests/support/waiting.h"

#include <QTest>

#include <memory>

namespace ringside {

/// A record that is being written, with 200 messages that are in its file by now; null: they do not
/// come.
inline std::unique_ptr<Recorder> openRecord(const std::string& path) {
    constexpr std::size_t messages = 200;
    auto recorder = std::make_unique<Recorder>(path, sampleScenario(), sampleHost());
    for (std::size_t i = 0; i < messages; ++i)
        recorder->message(sampleMessage(static_cast<std::int64_t>(i)));
    RunReader reader(path);
    std::size_t seen = 0;
    const auto allSeen = [&] { return (seen += reader.read().messages.size()) == messages; };
    return QTest::qWaitFor(allSeen, hangTimeoutMs) ? std::move(recorder) : nullptr;
}

} // namespace ringside
