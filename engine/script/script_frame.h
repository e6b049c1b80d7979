// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "engine/base/ids.h"

#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>

namespace ringside::script {

/// What a script's process sends: a python::FrameHeader with Operation::Script, whose first
/// argument is the length of a JSON object; that object; and the bytes of its tensors. The values
/// of "op", and their other keys:
///
/// join      rank, size, torch_version: the process has initialized a process group
/// group     name, ranks
/// compute   the keys of a ScriptCall
/// request   the same, and group_name, shape, output_elements, output_splits, place, direct,
///           training
/// wait      awaited, line, place: the only frame that gets a reply, with the request's output
/// step      replaces: how many earlier steps become part of this one
/// warning   text, place
/// note      text: what the recording lacks
/// gpus      the script has been given emulated GPUs
/// timeout   seconds: of a process group
/// error     text, line, place, traceback
/// exit      stopped, uncounted
/// parent    the process starts others
/// unusable  text: this PyTorch cannot be used
/// finished  status: all children of the launcher have ended
struct ScriptFrame {
    nlohmann::json fields;
    std::string data;
};

/// The answer to a wait.
struct Reply {
    Rank rank = noRank;
    std::shared_ptr<const std::string> buffer; ///< ranks with the same result share it
    std::string_view bytes; ///< within the buffer
};

} // namespace ringside::script
