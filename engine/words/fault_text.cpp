// SPDX-License-Identifier: GPL-3.0-or-later
#include "engine/words/fault_text.h"

#include "engine/catalog/catalog.h"
#include "engine/scenario/schema/json_text.h"
#include "engine/scenario/schema/settings.h"
#include "engine/words/catalog_words.h"
#include "engine/words/number_text.h"
#include "engine/words/setting_label.h"

#include <QCoreApplication>

#include <algorithm>
#include <string_view>
#include <vector>

namespace ringside {

namespace {
namespace validation {

/// The GUI's text for a message of the engine.
struct Message {
    /// Consecutive words of the engine's message, ignoring punctuation. %1 to %4 each capture a
    /// word, and * skips any number of words.
    const char* pattern;
    const char* text = pattern;
    const char* otherSetting = nullptr; ///< the path whose label is %1
};

constexpr const char* conflict = QT_TRANSLATE_NOOP("Validation", "conflicts with the setting “%1”");
constexpr const char* needsSetting = QT_TRANSLATE_NOOP("Validation", "needs the setting “%1”");
constexpr const char* unsupported
    = QT_TRANSLATE_NOOP("Validation", "this value is not possible with the architecture “%1”");
constexpr const char* notForTransformers
    = QT_TRANSLATE_NOOP("Validation", "this value is not possible with a transformer");
constexpr const char* notForPython
    = QT_TRANSLATE_NOOP("Validation", "this value is not possible with this Python code");
constexpr const char* inputWidth
    = QT_TRANSLATE_NOOP("Validation", "the first layer must have size %1 for this dataset");
constexpr const char* outputWidth
    = QT_TRANSLATE_NOOP("Validation", "the last layer must have size %1 for this dataset");
constexpr const char* tooFewSamples = QT_TRANSLATE_NOOP("Validation",
    "The global batch (batch × replicas × accumulation) is %1 samples, but the dataset has only "
    "%2");

/// The first match counts.
constexpr Message messages[]{
    // Ranges and lists
    {"from %1 to %2, one output per class",
        QT_TRANSLATE_NOOP(
            "Validation", "the last layer must have a size from %1 to %2 for this dataset")},
    {QT_TRANSLATE_NOOP("Validation", "must be from %1 to %2")},
    {QT_TRANSLATE_NOOP("Validation", "must be above %1 and at most %2")},
    {QT_TRANSLATE_NOOP("Validation", "must be at least %1 and below %2")},
    {QT_TRANSLATE_NOOP("Validation", "must be at most %1 bytes long")},
    {QT_TRANSLATE_NOOP("Validation", "must be one line without control characters")},
    {QT_TRANSLATE_NOOP("Validation", "must not contain a zero byte")},
    {QT_TRANSLATE_NOOP("Validation", "must be 16 or 32")},
    {QT_TRANSLATE_NOOP("Validation", "must have at least one row")},
    {QT_TRANSLATE_NOOP("Validation", "must hold at least one time in seconds")},
    {QT_TRANSLATE_NOOP("Validation", "sort the rows by size and list each size once")},
    {"fractions must add up to 1, got %1",
        QT_TRANSLATE_NOOP("Validation", "the fractions must add up to 1, not %1")},
    {"is listed twice; keep one entry",
        QT_TRANSLATE_NOOP("Validation", "each name may appear only once")},
    {"must not be below", QT_TRANSLATE_NOOP("Validation", "must not be below the shortest time")},
    {"must list the lower limit",
        QT_TRANSLATE_NOOP("Validation", "the lower limit must not exceed the upper limit")},
    // Cluster
    {"for each of the %1 workers",
        QT_TRANSLATE_NOOP("Validation", "must have one entry for each of the %1 workers")},
    {QT_TRANSLATE_NOOP("Validation", "must name one of the workers 0 to %1")},
    {QT_TRANSLATE_NOOP("Validation", "must be at most the number of workers, %1")},
    {"the nodes are %1 to %2",
        QT_TRANSLATE_NOOP("Validation", "must name one of the nodes %1 to %2")},
    {QT_TRANSLATE_NOOP("Validation", "give each machine a name, such as pc1")},
    {QT_TRANSLATE_NOOP(
        "Validation", "cannot be combined with a transformer or with measured allreduce times")},
    {"cannot be combined with cluster.gpus_per_node", conflict, "cluster.gpus_per_node"},
    {"whole nodes of %1 GPUs * use %2 or %3",
        QT_TRANSLATE_NOOP("Validation", "must fill whole nodes of %1 GPUs, as %2 or %3 do")},
    {QT_TRANSLATE_NOOP("Validation", "%1 workers cannot be split evenly into %2 racks")},
    {"set cluster.emulate to true", needsSetting, "cluster.emulate"},
    {"simulation requires an emulated network",
        QT_TRANSLATE_NOOP("Validation", "must be on for a simulation")},
    {QT_TRANSLATE_NOOP("Validation", "a simulation cannot measure compute times")},
    {"only if cluster.gradient_bytes is set", needsSetting, "cluster.gradient_bytes"},
    {"last up to %1 days * at most %2 days",
        QT_TRANSLATE_NOOP(
            "Validation", "the run could last %1 days of cluster time, but the limit is %2")},
    {QT_TRANSLATE_NOOP(
        "Validation", "is too slow: the script would outlast the range of cluster time")},
    {"needs at least %1 %2 of memory * but only %3 %4",
        QT_TRANSLATE_NOOP(
            "Validation", "the run needs %1 %2 of memory, but only %3 %4 is available")},
    // Architecture
    {"with * not with %1", unsupported},
    {"but the architecture is %1", unsupported},
    {"a step of %1 needs every worker", unsupported},
    {"restart is not available with %1", unsupported},
    {QT_TRANSLATE_NOOP("Validation",
        "must not exceed the model's %1 tensors, because each server holds whole tensors")},
    {"an adaptive quorum cannot", conflict, "changes"},
    {"while barrier_each_round is on", conflict, "architecture.barrier_each_round"},
    {"if it uses barrier_each_round", conflict, "architecture.barrier_each_round"},
    {"if it uses model_sync_every_epochs", conflict, "architecture.model_sync_every_epochs"},
    {"with steps_per_round above 1", conflict, "architecture.steps_per_round"},
    {"with the exponential graph", conflict, "architecture.graph"},
    {"with the gossip order", conflict, "architecture.mix"},
    {"Set cluster.sharing to", conflict, "cluster.sharing"},
    {"there are too many units", conflict, "architecture.units"},
    {"cannot be combined with overlap", conflict, "architecture.overlap"},
    {"cannot be combined with compression", conflict, "architecture.compression"},
    {"is not supported with ZeRO stage", QT_TRANSLATE_NOOP("Validation", "needs ZeRO stage 3")},
    {"it contains no layer",
        QT_TRANSLATE_NOOP("Validation", "each unit must contain at least one layer")},
    // Split models
    {QT_TRANSLATE_NOOP("Validation", "%1 workers cannot be split evenly into %2 replicas")},
    {QT_TRANSLATE_NOOP("Validation",
        "the %1 workers of a replica cannot be split evenly into stages of %2 tensor ranks")},
    {QT_TRANSLATE_NOOP("Validation", "%1 heads cannot be split evenly among %2 tensor ranks")},
    {QT_TRANSLATE_NOOP("Validation", "%1 hidden units cannot be split among %2 tensor ranks")},
    {"splits pairs of layers",
        QT_TRANSLATE_NOOP("Validation", "tensor parallelism needs an even number of layers")},
    {"needs at least 2 pipeline stages",
        QT_TRANSLATE_NOOP("Validation", "interleaving needs at least 2 stages")},
    {"stages need at least %1 layers * has %2",
        QT_TRANSLATE_NOOP(
            "Validation", "the stages need at least %1 layers, but the model has %2")},
    {"need %1 layers, but an MLP has at most %2",
        QT_TRANSLATE_NOOP("Validation", "the stages need %1 layers, but an MLP has at most %2")},
    {QT_TRANSLATE_NOOP("Validation", "must have one entry for each of the model's %1 layers")},
    {"for each of the %1 * stages",
        QT_TRANSLATE_NOOP("Validation", "must have one entry for each of the %1 stages")},
    {QT_TRANSLATE_NOOP("Validation", "must add up to the model's %1 layers")},
    {QT_TRANSLATE_NOOP("Validation", "must give every stage of an MLP at least 1 layer")},
    {QT_TRANSLATE_NOOP(
        "Validation", "a batch of %1 samples cannot be split evenly into %2 micro-batches")},
    {QT_TRANSLATE_NOOP(
        "Validation", "must be a multiple of the %1 stages for the interleaved schedule")},
    {"whose message sizes follow",
        QT_TRANSLATE_NOOP(
            "Validation", "a model can be split only if its layers are known, not just its size")},
    {"a pipeline accumulates",
        QT_TRANSLATE_NOOP(
            "Validation", "a pipeline accumulates gradients over its micro-batches instead")},
    {"is not supported with %1; use a larger", unsupported},
    {QT_TRANSLATE_NOOP("Validation", "No layout of %1 workers has a global batch of %2")},
    // Transformers and recomputation
    {QT_TRANSLATE_NOOP(
        "Validation", "must be at least %1 for the weights and gradients of this precision")},
    {QT_TRANSLATE_NOOP("Validation", "must divide the hidden size %1")},
    {QT_TRANSLATE_NOOP("Validation", "must divide the %1 attention heads")},
    {"is required for a transformer",
        QT_TRANSLATE_NOOP("Validation", "a transformer needs a GPU and its memory size")},
    {QT_TRANSLATE_NOOP("Validation", "must be at most 50 % with fp32")},
    {"ring, sharded, pipeline or tensor",
        QT_TRANSLATE_NOOP("Validation",
            "a transformer needs ring allreduce, sharding, pipeline or tensor parallelism")},
    {"must be * for a transformer", notForTransformers},
    {"does not apply to a transformer", notForTransformers},
    {"recomputes attention scores",
        QT_TRANSLATE_NOOP("Validation", "an MLP has no attention scores to recompute selectively")},
    {"needs the architecture pipeline or tensor",
        QT_TRANSLATE_NOOP("Validation", "needs a transformer, or pipeline or tensor parallelism")},
    {"with the schedule zb-h1", conflict, "architecture.schedule"},
    // Model and data
    {QT_TRANSLATE_NOOP("Validation", "must list 2 to 32 layers, starting with the input layer")},
    {"at most %1 parameters",
        QT_TRANSLATE_NOOP("Validation", "the model can have at most %1 parameters")},
    {"too few parameters to split",
        QT_TRANSLATE_NOOP(
            "Validation", "the model needs at least one parameter per worker and server")},
    {"must be %1, one input for each", inputWidth},
    {"must be %1 because the spiral", inputWidth},
    {"the first layer has * have %1", inputWidth},
    {"must be at most %1, the input limit",
        QT_TRANSLATE_NOOP(
            "Validation", "the first layer can have at most %1 inputs for this dataset")},
    {"must be %1, one output for each", outputWidth},
    {"must be %1 because the hyperplane", outputWidth},
    {"the last layer has * but * has %1", outputWidth},
    {"must be mean_squared_error",
        QT_TRANSLATE_NOOP("Validation", "a regression needs the mean squared error")},
    {QT_TRANSLATE_NOOP("Validation", "a regression dataset has no classes to partition by")},
    {QT_TRANSLATE_NOOP("Validation", "must name the folder that holds the four IDX files")},
    {QT_TRANSLATE_NOOP("Validation", "must name the CSV file")},
    {QT_TRANSLATE_NOOP("Validation", "must be one character, \"tab\" or \"space\"")},
    {"must be \".\" or \",\"", QT_TRANSLATE_NOOP("Validation", "must be a point or a comma")},
    {"%1 samples per step * only %2", tooFewSamples},
    {"%1 samples per step, but * has %2", tooFewSamples},
    // Planned faults and changes
    {QT_TRANSLATE_NOOP("Validation", "%1 sends nothing to %2")},
    {QT_TRANSLATE_NOOP("Validation", "there is no link between %1 and %2")},
    {"must be a worker", QT_TRANSLATE_NOOP("Validation", "must be a worker, not a server")},
    {"restarting a worker needs", conflict, "architecture.on_death"},
    {"cannot be restarted while", conflict, "architecture.activation_s"},
    {"must be a time * not a step",
        QT_TRANSLATE_NOOP("Validation", "the end of a fault needs a time, not a step")},
    {"cannot change during a run",
        QT_TRANSLATE_NOOP("Validation", "this setting cannot change during a run")},
    // Python code and scripts
    {"must be at most %1 to run Python code",
        QT_TRANSLATE_NOOP("Validation", "must be at most %1 for Python code")},
    {"must be %1, as when",
        QT_TRANSLATE_NOOP("Validation", "must be %1. For another number, run the script again")},
    {"to run Python code", notForPython},
    {"is not supported with Python code", notForPython},
    {"must be an allreduce architecture", notForPython},
    {"does not list in PARALLELISM", notForPython},
    {"must be * for the script", notForPython},
};

/// Removes the first word from `text`, and returns it without the punctuation around it.
std::string_view takeWord(std::string_view& text) {
    constexpr std::string_view punctuation = "\"(),.:;";
    std::string_view word = text.substr(0, text.find(' '));
    text.remove_prefix(std::min(text.size(), word.size() + 1));
    word.remove_prefix(std::min(word.size(), word.find_first_not_of(punctuation)));
    return word.substr(0, word.find_last_not_of(punctuation) + 1);
}

using Captures = std::vector<std::string>;

bool match(std::string_view pattern, std::string_view text, Captures& captures, bool maySkip) {
    if (pattern.empty())
        return true;
    const std::string_view wanted = takeWord(pattern);
    if (wanted == "*")
        return match(pattern, text, captures, true);
    const bool isCapture = wanted.size() == 2 && wanted[0] == '%';
    while (!text.empty()) {
        const std::string_view word = takeWord(text);
        if ((isCapture || word == wanted) && match(pattern, text, captures, false)) {
            if (isCapture)
                captures.emplace(captures.begin(), word);
            return true;
        }
        if (!maySkip)
            break;
    }
    return false;
}

const Message* messageFor(const Fault& error, Captures& captures) {
    for (const Message& message : messages)
        if (match(message.pattern, error.sentence, captures, true))
            return &message;
    return nullptr;
}

/// A number, the id of an architecture, or a name.
QString captureText(std::string word, const std::string& sentence) {
    for (const Architecture& row : catalog())
        if (row.id == word)
            return architectureName(row.kind);
    std::erase(word, ',');
    const auto number = parsedJsonIfAny(word);
    if (!number.is_number())
        return QString::fromStdString(word);
    for (const Unit unit : {Unit::Seconds, Unit::Bytes, Unit::BitsPerSecond})
        if (sentence.find(std::string(unitWords(unit)) + ", got") != std::string::npos)
            return unitText(number.get<double>(), unit);
    return unitText(number.get<double>(), Unit::None);
}

/// The label of the setting that contains `path`, or of the first one within it. A field of a
/// list's entry adds its own label.
QString labelOf(const std::string& path) {
    const auto contains = [](const std::string& outer, const std::string& inner) {
        return inner == outer || inner.starts_with(outer + '.') || inner.starts_with(outer + '[');
    };
    for (const Setting& field : settings()) {
        if (!contains(field.path, path) && !contains(path, field.path))
            continue;
        for (const Setting& entry : field.entries)
            if (path.ends_with("]." + entry.path))
                return QStringLiteral("%1: %2").arg(settingLabel(field), settingLabel(entry));
        return settingLabel(field);
    }
    return QString::fromStdString(path == "python" ? "Python" : path);
}

} // namespace validation
} // namespace

bool hasGuiText(const Fault& fault) {
    validation::Captures captures;
    return validation::messageFor(fault, captures) != nullptr;
}

QString faultText(const Fault& fault) {
    validation::Captures captures;
    const validation::Message* message = validation::messageFor(fault, captures);
    QString text = message ? QCoreApplication::translate("Validation", message->text) + u'.'
                           : QString::fromStdString(fault.sentence);
    for (const std::string& word : captures)
        text = text.arg(validation::captureText(word, fault.sentence));
    if (message && message->otherSetting)
        text = text.arg(settingLabel(message->otherSetting));
    // No single setting is to blame for the global batch.
    if (fault.path.empty()
        || (message && std::string_view(message->text) == validation::tooFewSamples))
        return text;
    return QStringLiteral("%1: %2").arg(validation::labelOf(fault.path), text);
}

} // namespace ringside
