package io.ottla.broker.config;

import io.ottla.broker.coordinator.group.consumer.assignor.Assignor;
import io.ottla.broker.coordinator.group.streams.ProcessorGraphs;
import java.util.List;

/**
 * Drops the settings for features that Ottla lacks, where that bypasses no rule and harms no data. Each gets one
 * warning. {@link Refusals} has the others.
 */
final class MissingFeatures {
    private static final String NO_REPORTERS =
            "metrics reporters cannot be loaded; ottla.metrics.listener offers metrics over HTTP";

    private static final String SELECTOR = "replica.selector.class";
    private static final String ASSIGNORS = "group.consumer.assignors";

    /** With this system property, Java uses the system's Kerberos library, which ignores the node's keytab. */
    private static final String NATIVE_KERBEROS = "sun.security.jgss.native";

    /** With this system property, Kafka starts a web console for JMX. */
    private static final String MX4J = "kafka_mx4jenable";

    /** The only replica selector that is part of Kafka. */
    private static final String RACK_AWARE_SELECTOR = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    /** The only plug-in for descriptions of topologies that is part of Kafka. */
    private static final String GRAPHS_IN_MEMORY = "org.apache.kafka.server.streams.InMemoryTopologyDescriptionPlugin";

    private MissingFeatures() {}

    static void drop(NodeKeys keys) {
        drop(keys, "metric.reporters", NO_REPORTERS);
        drop(keys, "kafka.metrics.reporters", NO_REPORTERS);
        drop(keys, "unstable.api.versions.enable", "only stable versions of requests are offered");
        drop(keys, "transaction.two.phase.commit.enable", "clients are not offered two-phase commit");
        drop(keys, "group.streams.assignors", "streams groups use the assignor sticky");
        drop(keys, "group.share.assignors", "share groups use the assignor simple");
        drop(keys, "group.share.persister.class.name", "share groups keep their state in __share_group_state");
        drop(keys, "group.share.dlq.manager.class.name", "the broker writes dead letters itself");
        if (!keys.get(SELECTOR).equals(RACK_AWARE_SELECTOR)) {
            drop(keys, SELECTOR, "consumers read from leaders, since the only selector is " + RACK_AWARE_SELECTOR);
        }
        if (!keys.get(ProcessorGraphs.PLUGIN_KEY).equals(GRAPHS_IN_MEMORY)) {
            drop(keys, ProcessorGraphs.PLUGIN_KEY, "descriptions of topologies are kept only with " + GRAPHS_IN_MEMORY);
        }
        if (keys.has(ASSIGNORS)) {
            dropAssignors(keys);
        }
        if (Boolean.getBoolean(NATIVE_KERBEROS)) {
            keys.warnings().add("-D" + NATIVE_KERBEROS + " is not supported: remove it if clients log in by GSSAPI");
        }
        if (Boolean.getBoolean(MX4J)) {
            keys.warnings().add("-D" + MX4J + " is ignored: ottla.metrics.listener offers metrics over HTTP");
        }
    }

    private static void drop(NodeKeys keys, String key, String why) {
        if (keys.has(key) && !Refusals.isDefault(key, keys.get(key))) {
            keys.values().remove(key);
            keys.warnings().add(key + " is ignored: " + why);
        }
    }

    private static void dropAssignors(NodeKeys keys) {
        List<String> given = List.of(keys.get(ASSIGNORS).split("\\s*,\\s*"));
        List<String> known =
                given.stream().filter(name -> Assignor.named(name) != null).toList();
        if (known.size() < given.size()) {
            keys.values().put(ASSIGNORS, known.isEmpty() ? "uniform,range" : String.join(",", known));
            keys.warnings().add(ASSIGNORS + " names classes that cannot be loaded: groups use " + keys.get(ASSIGNORS));
        }
        if (known.stream().map(name -> Assignor.named(name).name()).distinct().count() < known.size()) {
            keys.warnings().add(ASSIGNORS + " names an assignor twice: only its first place counts");
        }
    }
}
