// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/export/safetensors.h"

#include "engine/base/export_file.h"
#include "engine/scenario/schema/json_text.h"

#include <bit>

namespace ringside {

void writeSafetensors(const std::string& path, const std::vector<TensorView>& tensors,
    const nlohmann::ordered_json& metadata) {
    static_assert(std::endian::native == std::endian::little);
    nlohmann::ordered_json header;
    for (const auto& [key, value] : metadata.items())
        header["__metadata__"][key]
            = value.is_string() ? value.get<std::string>() : jsonText(value);
    std::size_t offset = 0;
    for (const TensorView& tensor : tensors) {
        header[tensor.name] = {{"dtype", tensor.dtype}, {"shape", tensor.shape},
            {"data_offsets", {offset, offset + tensor.bytes.size()}}};
        offset += tensor.bytes.size();
    }
    std::string text = jsonText(header);
    const std::uint64_t length = (text.size() + 7) / 8 * 8;
    text.resize(length, ' ');

    ExportFile file(path);
    file.write({reinterpret_cast<const char*>(&length), sizeof length});
    file.write(text);
    for (const TensorView& tensor : tensors)
        file.write({reinterpret_cast<const char*>(tensor.bytes.data()), tensor.bytes.size()});
    file.commit();
}

} // namespace ringside
