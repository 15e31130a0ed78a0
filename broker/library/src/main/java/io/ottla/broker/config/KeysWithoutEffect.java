package io.ottla.broker.config;

import io.ottla.controller.access.AccessKeys;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigValues;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Warns about configured keys that have no effect. {@link Refusals} refuses the keys that are unsafe to ignore. */
final class KeysWithoutEffect {
    /** Keys that tune parts of Kafka that Ottla lacks or builds differently. Ignoring them does no harm. */
    static final Set<String> KEYS = Set.of(
            "alter.log.dirs.replication.quota.window.num",
            "alter.log.dirs.replication.quota.window.size.seconds",
            "background.threads",
            "controlled.shutdown.enable",
            "controller.performance.always.log.threshold.ms",
            "controller.performance.sample.period.ms",
            "delete.records.purgatory.purge.interval.requests",
            "early.start.listeners",
            "fetch.purgatory.purge.interval.requests",
            "group.coordinator.append.linger.ms",
            "group.coordinator.background.threads",
            "group.coordinator.cached.buffer.max.bytes",
            "group.coordinator.threads",
            "initial.broker.registration.timeout.ms",
            "internal.metadata.delete.delay.millis",
            "internal.metadata.log.segment.bytes",
            "internal.metadata.max.batch.size.in.bytes",
            "kafka.metrics.polling.interval.secs",
            "log.dir.failure.timeout.ms",
            "log.initial.task.delay.ms",
            "log.preallocate",
            "metrics.num.samples",
            "metrics.recording.level",
            "metrics.sample.window.ms",
            "num.io.threads",
            "offsets.load.buffer.size",
            "producer.purgatory.purge.interval.requests",
            "queued.max.requests",
            "replication.quota.window.num",
            "replication.quota.window.size.seconds",
            "server.max.startup.time.ms",
            "share.coordinator.append.linger.ms",
            "share.coordinator.cached.buffer.max.bytes",
            "share.coordinator.load.buffer.size",
            "share.coordinator.threads",
            "share.fetch.purgatory.purge.interval.requests",
            "transaction.state.log.load.buffer.size",
            "unstable.feature.versions.enable");

    private KeysWithoutEffect() {}

    /** A warning about a key of the authorizer when no authorizer is set. */
    static Optional<String> accessWarning(Map<String, String> given) {
        return AccessKeys.policy(given).isPresent()
                ? Optional.empty()
                : given.keySet().stream()
                        .filter(AccessKeys::has)
                        .findFirst()
                        .map(key -> key + " has no effect without authorizer.class.name, so clients may do everything");
    }

    /** One warning that names all of {@link #KEYS} that are set to other values than Kafka's defaults. */
    static Optional<String> warning(Collection<String> given, ConfigValues values) {
        List<String> idle = given.stream()
                .filter(KEYS::contains)
                .filter(key -> !Objects.equals(
                        values.get(key), ConfigDefinitions.broker().get(key).defaultValue()))
                .sorted()
                .toList();
        return idle.isEmpty()
                ? Optional.empty()
                : Optional.of("settings that have no effect on Ottla: " + String.join(", ", idle));
    }
}
