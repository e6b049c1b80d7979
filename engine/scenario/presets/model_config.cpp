// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/scenario/presets/model_config.h"

#include "engine/scenario/presets/transformer_presets.h"
#include "engine/scenario/schema/object_reader.h"
#include "engine/scenario/transformer/transformer.h"

#include <algorithm>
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
    bool tied = false, learnsPositions = false;
};

constexpr ModelType modelTypes[]{
    {"gpt2", false, Biases::All, true, true},
    {"gpt_neox", false, Biases::All},
    {"llama", true, Biases::None},
    {"mistral", true, Biases::None},
    {"qwen2", true, Biases::QueryKeyValue},
    {"qwen3", true, Biases::None},
};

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
        for (const char* key : {"num_local_experts", "n_routed_experts", "num_experts"})
            if (const auto experts = m_config.find(key);
                experts != m_config.end() && experts->is_number() && experts->get<double>() > 1)
                throw ScenarioError("model_type",
                    shortText(name) + " is a mixture of experts, which Ringside does not model");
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

TransformerSettings transformerOf(const ConfigReader& config) {
    constexpr int longestDefaultSequence = 8192;
    const ModelType& type = config.type();
    const int positions = config.count({"n_positions", "max_position_embeddings"})
                              .value_or(type.learnsPositions ? 1024 : 2048);
    TransformerSettings model{.layers = config.required({"num_hidden_layers", "n_layer"}),
        .hidden = config.required({"hidden_size", "n_embd"}),
        .heads = config.required({"num_attention_heads", "n_head"}),
        .keyValueHeads = config.count({"num_key_value_heads"}),
        .headWidth = config.count({"head_dim"}),
        .ffn = type.gated ? config.required({"intermediate_size"})
                          : config.count({"intermediate_size", "n_inner"}),
        .gated = type.gated,
        .vocabulary = config.required({"vocab_size"}),
        .tied = config.flag("tie_word_embeddings", type.tied),
        .positions = type.learnsPositions ? positions : 0,
        .biases = type.biases,
        .sequence = std::min(positions, longestDefaultSequence)};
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
    const TransformerSettings model = transformerOf(ConfigReader(config));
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
