// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/catalog/architecture_words.h"

#include "engine/scenario/schema/field_lookup.h"

namespace ringside {

const Architecture* architectureNamed(std::string_view word) {
    const std::string_view id = canonicalWord(*fieldSchema("architecture.kind"), word);
    for (const Architecture& row : catalog())
        if (row.id == id)
            return &row;
    return nullptr;
}

} // namespace ringside
