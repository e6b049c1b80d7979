// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/python/embedded_program.h"

#include "engine/base/subprocess.h"
#include "engine/python/python_files.h"
#include "engine/scenario/schema/json_text.h"

#include <algorithm>

namespace ringside::python {

UniqueFd embeddedProgram(std::initializer_list<std::string_view> packages, std::string_view code) {
    nlohmann::json sources;
    for (const auto& [name, source] : embeddedModules())
        if (std::ranges::count(packages, name.substr(0, name.find('.'))) > 0)
            sources[std::string(name)] = source;
    return memoryFile(
        std::string(embeddedImporter) + "install(" + jsonText(sources) + ")\n" + std::string(code));
}

std::string bootstrapCode(int descriptor) {
    const std::string number = std::to_string(descriptor);
    return "import os, sys; sys.path[:] = filter(None, sys.path); code = os.pread(" + number
        + ", 1 << 22, 0); os.close(" + number
        + "); exec(compile(code, '<ringside_loader>', 'exec'), {})";
}

} // namespace ringside::python
