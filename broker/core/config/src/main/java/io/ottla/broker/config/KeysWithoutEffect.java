package io.ottla.broker.config;

import io.ottla.controller.access.AccessKeys;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.InvalidConfigException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Kafka's keys of brokers, topics and groups that Ottla accepts but never acts on, by reason. They tune parts of Kafka
 * that Ottla lacks or builds differently, so ignoring them changes no record and no right. {@link MissingFeatures} and
 * {@link Refusals} have the keys that ask for a feature.
 */
public enum KeysWithoutEffect {
    THREADS("Ottla has other threads, queues and buffers", """
            background.threads num.io.threads queued.max.requests delete.records.purgatory.purge.interval.requests
            fetch.purgatory.purge.interval.requests producer.purgatory.purge.interval.requests
            share.fetch.purgatory.purge.interval.requests group.coordinator.append.linger.ms
            group.coordinator.background.threads group.coordinator.cached.buffer.max.bytes group.coordinator.threads
            offsets.load.buffer.size share.coordinator.append.linger.ms share.coordinator.cached.buffer.max.bytes
            share.coordinator.load.buffer.size share.coordinator.threads transaction.state.log.load.buffer.size
            group.consumer.assignor.offload.enable group.share.assignor.offload.enable
            group.streams.assignor.offload.enable consumer.assignor.offload.enable share.assignor.offload.enable
            streams.assignor.offload.enable"""),
    START_AND_STOP("Ottla has its own steps and time limits for a start, a stop and a failed disk", """
            controlled.shutdown.enable early.start.listeners initial.broker.registration.timeout.ms
            log.dir.failure.timeout.ms log.initial.task.delay.ms server.max.startup.time.ms
            unstable.feature.versions.enable"""),
    FILES("Ottla sizes and deletes these files in its own way", """
            log.preallocate preallocate internal.metadata.delete.delay.millis internal.metadata.log.segment.bytes
            internal.metadata.max.batch.size.in.bytes"""),
    SAMPLES("Ottla measures rates and times in its own way", """
            alter.log.dirs.replication.quota.window.num alter.log.dirs.replication.quota.window.size.seconds
            replication.quota.window.num replication.quota.window.size.seconds remote.log.manager.copy.quota.window.num
            remote.log.manager.copy.quota.window.size.seconds controller.performance.always.log.threshold.ms
            controller.performance.sample.period.ms kafka.metrics.polling.interval.secs metrics.num.samples
            metrics.recording.level metrics.sample.window.ms"""),
    BETWEEN_NODES("nodes talk to each other in another way", """
            controller.quorum.append.linger.ms controller.quorum.election.backoff.max.ms
            controller.quorum.fetch.max.bytes controller.quorum.fetch.snapshot.max.bytes controller.socket.timeout.ms
            replica.socket.receive.buffer.bytes socket.connection.setup.timeout.ms
            socket.connection.setup.timeout.max.ms"""),
    TIERING("tiered storage is built in", """
            remote.log.storage.manager.class.path remote.log.metadata.manager.class.path
            remote.log.metadata.manager.impl.prefix remote.log.metadata.manager.listener.name
            remote.log.metadata.custom.metadata.max.bytes remote.log.manager.thread.pool.size"""),
    RENEWALS("Kerberos tickets and an issuer's keys are renewed when they are needed", """
            sasl.kerberos.kinit.cmd sasl.kerberos.min.time.before.relogin sasl.kerberos.ticket.renew.jitter
            sasl.kerberos.ticket.renew.window.factor sasl.oauthbearer.jwks.endpoint.retry.backoff.ms"""),
    /** A node that would have to sign an assertion does not start. */
    OF_LOGIN_PLUGINS("only plug-ins read a token's scope, or sign assertions", """
            sasl.oauthbearer.scope.claim.name sasl.oauthbearer.assertion.algorithm sasl.oauthbearer.assertion.claim.aud
            sasl.oauthbearer.assertion.claim.exp.seconds sasl.oauthbearer.assertion.claim.iss
            sasl.oauthbearer.assertion.claim.jti.include sasl.oauthbearer.assertion.claim.nbf.seconds
            sasl.oauthbearer.assertion.claim.sub sasl.oauthbearer.assertion.file
            sasl.oauthbearer.assertion.private.key.file sasl.oauthbearer.assertion.private.key.passphrase
            sasl.oauthbearer.assertion.template.file"""),
    WARM_UP("streams groups get no warm-up tasks, as in Kafka 4.4", """
            group.streams.num.warmup.replicas streams.num.warmup.replicas""");

    private final String reason;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Set<String> keys;

    KeysWithoutEffect(String reason, String keys) {
        this.reason = reason;
        this.keys = Set.of(keys.split("\\s"));
    }

    public String reason() {
        return reason;
    }

    Set<String> keys() {
        return keys;
    }

    /** Returns the row of a key, which may have the prefix of a listener. Empty for all other keys. */
    public static Optional<KeysWithoutEffect> of(String key) {
        String general = ListenerKey.generalOf(key);
        return Stream.of(values()).filter(row -> row.keys.contains(general)).findFirst();
    }

    /** Returns the keys without effect that have other values than Kafka's defaults, sorted. */
    public static List<String> changedIn(Map<String, String> given, ConfigDefinitions definitions) {
        return given.keySet().stream()
                .filter(key -> of(key).filter(row -> row != OF_LOGIN_PLUGINS || !ForeignClasses.mayNamePlugins(given))
                        .isPresent())
                .filter(key -> definitions
                        .find(ListenerKey.generalOf(key))
                        .filter(definition -> !isDefault(definition, given.get(key)))
                        .isPresent())
                .sorted()
                .toList();
    }

    private static boolean isDefault(ConfigKey key, String text) {
        try {
            return text.isBlank() || Objects.equals(key.parse(text), key.defaultValue());
        } catch (InvalidConfigException invalid) {
            return false;
        }
    }

    /** One warning for all keys without effect in a node's settings. Stock files only repeat defaults, and get none. */
    static Optional<String> warning(Map<String, String> given) {
        List<String> idle = changedIn(given, ConfigDefinitions.broker());
        return idle.isEmpty()
                ? Optional.empty()
                : Optional.of("settings that have no effect on Ottla: " + String.join(", ", idle));
    }

    /** A warning about a key of the authorizer when no authorizer is set. */
    static Optional<String> accessWarning(Map<String, String> given) {
        return AccessKeys.policy(given).isPresent()
                ? Optional.empty()
                : given.keySet().stream()
                        .filter(AccessKeys::has)
                        .findFirst()
                        .map(key -> key + " has no effect without authorizer.class.name, so clients may do everything");
    }
}
