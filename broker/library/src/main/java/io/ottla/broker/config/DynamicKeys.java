package io.ottla.broker.config;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Tells which stored keys of brokers, topics and groups have an effect. A dynamic key of brokers has one only if it is
 * listed here. So a key that a new Kafka adds is reported as ignored, until a part of the broker follows it.
 */
public final class DynamicKeys {
    /** The keys that a running broker follows, besides the defaults of topics and {@link #OF_LISTENER}. */
    static final Set<String> FOLLOWED = Set.of("""
            max.connections max.connections.per.ip max.connections.per.ip.overrides max.connection.creation.rate
            cordoned.log.dirs num.recovery.threads.per.data.dir num.replica.fetchers producer.id.expiration.ms
            transaction.partition.verification.enable leader.replication.throttled.rate
            follower.replication.throttled.rate replica.alter.log.dirs.io.max.bytes.per.second log.cleaner.threads
            log.cleaner.io.max.bytes.per.second log.cleaner.dedupe.buffer.size log.cleaner.io.buffer.size
            log.cleaner.io.buffer.load.factor log.cleaner.backoff.ms group.consumer.assignment.interval.ms
            group.share.assignment.interval.ms group.streams.assignment.interval.ms
            errors.deadletterqueue.auto.create.topics.enable errors.deadletterqueue.topic.name.prefix
            follower.fetch.last.tiered.offset.enable remote.log.index.file.cache.total.size.bytes
            remote.log.manager.copier.thread.pool.size remote.log.manager.expiration.thread.pool.size
            remote.log.manager.follower.thread.pool.size remote.log.reader.threads remote.fetch.max.wait.ms
            remote.log.manager.copy.max.bytes.per.second remote.log.manager.fetch.max.bytes.per.second
            remote.list.offsets.request.timeout.ms""".split("\\s"));

    /** The TLS and the limits of one listener. */
    private static final Pattern OF_LISTENER = Pattern.compile("listener\\.name\\.[^.]+\\."
            + "(ssl\\.(?!engine\\.factory\\.class$).+|max\\.connections|max\\.connection\\.creation\\.rate)");

    /** The keys in which Ottla's nodes and commands keep their state. */
    private static final Pattern STATE = Pattern.compile("ottla\\.(tier\\.claimed|schemas\\.deleted\\.epoch"
            + "|balance\\.(cordoned|throttled|settled\\.brokers|drained\\.\\d+)"
            + "|mirror\\.[^.]+\\.(topics|groups|acls|throttle|cluster\\.id))");

    private DynamicKeys() {}

    /** Tells if a running broker follows a dynamic value of this key. */
    public static boolean isFollowed(String key) {
        return FOLLOWED.contains(key)
                || (isDefaultOfTopics(key) && KeysWithoutEffect.of(key).isEmpty())
                || (OF_LISTENER.matcher(key).matches() && UnknownKeys.isKnown(key))
                || STATE.matcher(key).matches();
    }

    private static boolean isDefaultOfTopics(String key) {
        return ConfigDefinitions.topic().keys().stream()
                .anyMatch(ofTopic ->
                        BrokerConfigs.brokerKeysOfTopic(ofTopic.name()).contains(key));
    }

    /**
     * Returns a broker's dynamic keys that have no effect, sorted. A value that only repeats the broker's file or
     * Kafka's default is left out.
     *
     * @param file the broker's configuration without dynamic values
     * @param current the same with its dynamic values
     */
    public static List<String> ignored(BrokerConfigs file, BrokerConfigs current) {
        Set<String> keys = new TreeSet<>(current.dynamicOfAll().keySet());
        keys.addAll(current.dynamicOfThis().keySet());
        return keys.stream()
                .filter(key ->
                        !isFollowed(key) && !Objects.equals(current.given().get(key), textIn(file, key)))
                .toList();
    }

    /** Null if the key is not set, and has no default. */
    private static String textIn(BrokerConfigs file, String key) {
        return file.given().containsKey(key)
                ? file.given().get(key)
                : ConfigDefinitions.broker()
                        .find(key)
                        .map(ConfigKey::defaultText)
                        .orElse(null);
    }

    /** Returns the own keys of a topic or group that have no effect, sorted. An older Kafka may have stored unknown keys. */
    public static List<String> ignored(Map<String, String> own, ConfigDefinitions definitions) {
        Set<String> keys = new TreeSet<>(KeysWithoutEffect.changedIn(own, definitions));
        own.keySet().stream().filter(key -> definitions.find(key).isEmpty()).forEach(keys::add);
        return List.copyOf(keys);
    }
}
