// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/presets/model_config.h"

#include "engine/scenario/presets/transformer_presets.h"
#include "engine/scenario/schema/object_reader.h"
#include "engine/scenario/transformer/transformer.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <initializer_list>
#include <nlohmann/json.hpp>

namespace ringside {

namespace {

/// What a model type fixes, and the defaults of the Transformers library for it.
struct ModelType {
    std::string_view id;
    bool gated;
    Biases biases;
    bool tied = false;
    int keyValueHeads = 0, headWidth = 0; ///< 0: they follow from the heads
    int positions = 2048;
    std::optional<int> extraPositions; ///< set if the position embeddings are learned
};

// Further norms and single biases of some types are not counted. They are below 0.05 %.
constexpr ModelType modelTypes[]{
    {"bloom", false, Biases::All, true},
    {"falcon", false, Biases::None, true},
    {"gemma", true, Biases::None, true, 16, 256, 8192},
    {"gemma2", true, Biases::None, true, 4, 256, 8192},
    {"gemma3_text", true, Biases::None, true, 4, 256, 131072},
    {"gpt2", false, Biases::All, true, 0, 0, 1024, 0},
    {"gpt_neox", false, Biases::All},
    {"gptj", false, Biases::All},
    {"granite", true, Biases::None},
    {"llama", true, Biases::None},
    {"mistral", true, Biases::None, false, 8, 0, 131072},
    {"mpt", false, Biases::None, true},
    {"olmo2", true, Biases::None},
    {"opt", false, Biases::All, true, 0, 0, 2048, 2},
    {"phi", false, Biases::All},
    {"phi3", true, Biases::None, false, 0, 0, 4096},
    {"qwen2", true, Biases::QueryKeyValue, false, 32, 0, 32768},
    {"qwen3", true, Biases::None, false, 32, 128, 32768},
    {"starcoder2", false, Biases::All, true, 2, 0, 4096},
};

bool hasExperts(const nlohmann::json& config) {
    return std::ranges::any_of(
        std::array{"num_local_experts", "n_routed_experts", "num_experts"}, [&](const char* key) {
            return config.contains(key) && config[key].is_number() && config[key].get<double>() > 1;
        });
}

class ConfigReader {
public:
    using Keys = std::initializer_list<const char*>;

    explicit ConfigReader(const nlohmann::json& config)
        : m_config(config) { }

    /// The value of the first key that has one.
    std::optional<int> count(Keys keys) const {
        constexpr double largest = 1e9;
        for (const char* key : keys) {
            const auto found = m_config.find(key);
            if (found == m_config.end() || found->is_null())
                continue;
            const double value = found->is_number() ? found->get<double>() : -1;
            if (!(value >= 0 && value <= largest) || value != std::trunc(value))
                throw ScenarioError(key, "must be a whole number, got " + shortText(*found));
            return static_cast<int>(value);
        }
        return std::nullopt;
    }

    /// A missing key has the type's default, if it has one. Null has none.
    std::optional<int> countOr(const char* key, int usual) const {
        return m_config.contains(key) || usual == 0 ? count({key}) : usual;
    }

    double expansionRatio() const {
        const nlohmann::json ratio = m_config.value("expansion_ratio", nlohmann::json(4));
        if (!ratio.is_number() || !(ratio.get<double>() > 0 && ratio.get<double>() <= 64))
            throw ScenarioError("expansion_ratio", "must be from 0 to 64, got " + shortText(ratio));
        return ratio.get<double>();
    }

    int required(Keys keys) const {
        if (const std::optional<int> value = count(keys))
            return *value;
        throw ScenarioError(*keys.begin(), "is missing from this model configuration");
    }

    bool flag(const char* key, bool otherwise) const {
        const auto found = m_config.find(key);
        if (found == m_config.end() || found->is_null())
            return otherwise;
        if (!found->is_boolean())
            throw ScenarioError(key, "must be true or false, got " + shortText(*found));
        return found->get<bool>();
    }

    const ModelType& type() const {
        if (!m_config.contains("model_type"))
            throw ScenarioError("model_type", "is missing from this model configuration");
        const nlohmann::json& name = m_config.at("model_type");
        const bool isNested = m_config.contains("text_config");
        if (hasExperts(m_config) || (isNested && hasExperts(m_config["text_config"])))
            throw ScenarioError("model_type",
                shortText(name) + " is a mixture of experts, which Ringside does not model");
        if (isNested)
            throw ScenarioError("model_type",
                shortText(name)
                    + " is a multimodal model. To study its language model alone, save text_config "
                      "as a file of its own");
        std::string known;
        for (const ModelType& type : modelTypes) {
            if (name.is_string() && name.get<std::string>() == type.id)
                return type;
            known.append(known.empty() ? "" : ", ").append(type.id);
        }
        throw ScenarioError("model_type",
            shortText(name) + " is not supported. The supported types are " + known
                + ". If it is a dense decoder, fill in model.transformer in a scenario");
    }

private:
    const nlohmann::json& m_config;
};

std::optional<int> keyValueHeadsOf(const ConfigReader& config, const ModelType& type) {
    if (type.id != "falcon")
        return config.countOr("num_key_value_heads", type.keyValueHeads);
    if (config.flag("new_decoder_architecture", false))
        return config.count({"num_kv_heads"});
    return config.flag("multi_query", true) ? std::optional(1) : std::nullopt;
}

TransformerSettings transformerOfConfig(const ConfigReader& config) {
    constexpr int longestDefaultSequence = 8192;
    const ModelType& type = config.type();
    const int positions = config.count({"n_positions", "max_position_embeddings", "max_seq_len"})
                              .value_or(type.positions);
    TransformerSettings model{
        .layers = config.required({"num_hidden_layers", "n_layer", "n_layers"}),
        .hidden = config.required({"hidden_size", "n_embd", "n_embed", "d_model"}),
        .heads = config.required({"num_attention_heads", "n_head", "n_heads"}),
        .keyValueHeads = keyValueHeadsOf(config, type),
        .headWidth = config.countOr("head_dim", type.headWidth),
        .ffn = type.gated
            ? config.required({"intermediate_size"})
            : config.count({"intermediate_size", "n_inner", "ffn_dim", "ffn_hidden_size"}),
        .gated = type.gated,
        .vocabulary = config.required({"vocab_size"}),
        .tied = config.flag("tie_word_embeddings", type.tied),
        .positions = type.extraPositions ? positions + *type.extraPositions : 0,
        .biases = type.biases,
        .sequence = std::min(positions, longestDefaultSequence)};
    if (type.id == "mpt" && config.expansionRatio() != 4)
        model.ffn = static_cast<int>(std::min(config.expansionRatio() * model.hidden, 1e9));
    if (config.count({"word_embed_proj_dim"}).value_or(model.hidden) != model.hidden)
        throw ScenarioError("word_embed_proj_dim",
            "differs from the hidden size. Ringside does not model projected embeddings");
    if (model.biases == Biases::None && config.flag("attention_bias", false))
        model.biases = Biases::QueryKeyValue;
    return model;
}

} // namespace

bool isModelConfig(const nlohmann::json& value) {
    return value.is_object() && !value.contains("ringside")
        && (value.contains("model_type") || value.contains("num_hidden_layers"));
}

Scenario scenarioOfModelConfig(const nlohmann::json& config) {
    const TransformerSettings model = transformerOfConfig(ConfigReader(config));
    Scenario scenario = transformerScenario(transformerNamed("llama-3-8b"));
    scenario.model.transformer = model;
    if (std::vector<Fault> errors = validate(scenario); !errors.empty())
        throw ScenarioError(std::move(errors));
    const TransformerPreset* preset = transformerPresetOf(model);
    scenario.name = preset
        ? std::string(preset->id)
        : config.at("model_type").get<std::string>() + '-' + parameterText(parameterCount(model));
    scenario.notes.clear();
    return scenario;
}

} // namespace ringside
