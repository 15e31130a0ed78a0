package io.ottla.broker.config;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.RackRanges;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
    private static final Pattern OF_LISTENER = Pattern.compile("(?<prefix>listener\\.name\\.[^.]+\\.)"
            + "((?<tls>ssl\\.(?!engine\\.factory\\.class$).+)|max\\.connections|max\\.connection\\.creation\\.rate)");

    /** The keys in which Ottla's nodes and commands keep their state. */
    private static final Pattern STATE =
            Pattern.compile("ottla\\.(tier\\.claimed|auto\\.min\\.insync\\.enable|schemas\\.deleted\\.epoch|team\\..+"
                    + "|balance\\.(cordoned|throttled|leader\\.surplus|settled\\.brokers|drained\\.\\d+)"
                    + "|mirror\\.[^.]+\\.(topics|groups|acls|throttle|cluster\\.id))");

    /** The defaults of topics by which a controller decides. It follows no other own key, except those of TLS. */
    private static final Set<String> OF_CONTROLLER = Set.of("min.insync.replicas", "unclean.leader.election.enable");

    /** A group that was stored by Kafka may name a plug-in here. */
    private static final String STREAMS_ASSIGNOR = "streams.assignor.name";

    private DynamicKeys() {}

    /** Tells if a running broker follows a dynamic value of this key. */
    public static boolean isFollowed(String key) {
        return FOLLOWED.contains(key)
                || key.equals(RackRanges.KEY)
                || (isDefaultOfTopics(key) && KeysWithoutEffect.of(key).isEmpty())
                || (OF_LISTENER.matcher(key).matches() && UnknownKeys.isKnown(key))
                || STATE.matcher(key).matches();
    }

    private static boolean isFollowedBy(NodeConfig node, String key) {
        Matcher ofListener = OF_LISTENER.matcher(key);
        if (!ofListener.matches()) {
            return node.node().isBroker()
                    ? isFollowed(key)
                    : (OF_CONTROLLER.contains(key) || STATE.matcher(key).matches());
        }
        // The limits of a controller listener are fixed, so that no change can lock out the quorum.
        Stream<String> following = ofListener.group("tls") == null
                ? node.network().listeners().stream().map(Listener::name)
                : node.network().encrypted(node.controller().quorum()).keySet().stream();
        return isFollowed(key) && following.map(ListenerKey::prefix).anyMatch(ofListener.group("prefix")::equals);
    }

    private static boolean isDefaultOfTopics(String key) {
        return ConfigDefinitions.topic().keys().stream()
                .anyMatch(ofTopic ->
                        BrokerConfigs.brokerKeysOfTopic(ofTopic.name()).contains(key));
    }

    /**
     * Returns a node's dynamic keys that have no effect, sorted. A value that only repeats the node's file or Kafka's
     * default is left out. A node that is only a controller leaves the keys of all brokers to them.
     *
     * @param current the node's configuration with its dynamic values
     */
    public static List<String> ignored(NodeConfig node, BrokerConfigs current) {
        Set<String> keys = new TreeSet<>(current.dynamicOfThis().keySet());
        if (node.node().isBroker()) {
            keys.addAll(current.dynamicOfAll().keySet());
        }
        return keys.stream()
                .filter(key -> !isFollowedBy(node, key)
                        && !Objects.equals(current.given().get(key), textIn(node.configs(), key)))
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
        if (!own.getOrDefault(STREAMS_ASSIGNOR, "sticky").strip().equals("sticky")) {
            keys.add(STREAMS_ASSIGNOR);
        }
        return List.copyOf(keys);
    }
}
