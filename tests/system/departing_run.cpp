// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/system/departing_run.h"

#include <QJsonArray>

namespace ringside {

QStringList departingRun(const QString& kind, const QString& faults, const QString& record) {
    QStringList arguments{"run", "first-run", "--json", "--record", record};
    for (const QString& setting : {"architecture.kind=" + kind,
             QStringLiteral("architecture.on_death=continue"), QStringLiteral("cluster.workers=5"),
             QStringLiteral("training.steps=60"), QStringLiteral("training.batch=10"),
             QStringLiteral("cluster.compute={\"kind\":\"lognormal\",\"mean_s\":0.01,\"cv\":0.3}"),
             QStringLiteral("cluster.bandwidth_bits_per_s=1e9"), "faults=" + faults})
        arguments << "--set" << setting;
    return arguments;
}

QStringList simulated(QStringList run) {
    run.replace(0, QStringLiteral("simulate"));
    return run << QStringLiteral("--train");
}

Record recordOf(const QString& path) {
    Record all;
    RunReader reader(path.toStdString());
    for (bool more = true; more;) {
        const RunBatch batch = reader.read();
        const auto keep
            = [](auto& to, const auto& from) { to.insert(to.end(), from.begin(), from.end()); };
        keep(all.contributions, batch.contributions);
        keep(all.steps, batch.steps);
        keep(all.updates, batch.updates);
        keep(all.changes, batch.changes);
        keep(all.rounds, batch.rounds);
        more = batch.more;
    }
    return all;
}

QJsonObject finished(CommandLine& cli, const QStringList& arguments, int deaths) {
    const auto process = cli.start(arguments);
    const CallResult result = ended(*process);
    const bool saysWhatADeathDoes = result.error.startsWith(
        "ringside-cli: If a worker dies during training, the others continue");
    if (!result.ended || result.code != 0
        || saysWhatADeathDoes != (arguments.front() == QLatin1String("run"))) {
        qWarning("%s", result.error.constData());
        return {};
    }
    const QJsonObject json = result.json();
    const QJsonArray named = json.value("outcome")["deaths"].toArray();
    if (named.size() != deaths)
        qWarning("%s", result.error.constData());
    return named.size() == deaths ? json : QJsonObject{};
}

} // namespace ringside
