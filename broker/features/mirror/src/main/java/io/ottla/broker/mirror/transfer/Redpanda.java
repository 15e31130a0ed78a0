package io.ottla.broker.mirror.transfer;

import io.ottla.wire.message.MetadataResponse;
import java.util.Map;
import java.util.TreeMap;

/**
 * Translates the settings of a Redpanda topic into Kafka's terms. Pure.
 *
 * <p>Redpanda acknowledges a write with {@code acks=all} only after an fsync, unless the topic has {@code
 * write.caching=true}. In Kafka's terms, that is {@code flush.messages=1}.
 */
public final class Redpanda {
    public static final String FLUSH_MESSAGES = "flush.messages";

    private static final String CLUSTER_ID_PREFIX = "redpanda.";
    private static final String WRITE_CACHING = "write.caching";

    private Redpanda() {}

    public static boolean isCluster(MetadataResponse metadata) {
        return metadata.clusterId() != null && metadata.clusterId().startsWith(CLUSTER_ID_PREFIX);
    }

    /** True if the topic is Redpanda's. Its keys show that too, in case a proxy replaces the cluster id. */
    public static boolean isTopic(MetadataResponse metadata, SourceTopic topic) {
        return isCluster(metadata) || topic.values().containsKey(WRITE_CACHING);
    }

    /** True unless write caching is on. Its other values are {@code false} and {@code disabled}. */
    public static boolean fsyncsEachWrite(SourceTopic topic) {
        return !"true".equals(topic.values().get(WRITE_CACHING));
    }

    static SourceTopic translate(SourceTopic topic) {
        Map<String, String> own = new TreeMap<>(topic.own());
        Map<String, String> defaults = new TreeMap<>(topic.defaults());
        // Redpanda gives its topic _schemas this value, which Kafka does not know.
        own.replace("compression.type", "none", "producer");
        if (fsyncsEachWrite(topic)) {
            defaults.put(FLUSH_MESSAGES, "1");
            defaults.remove("flush.ms");
        }
        return new SourceTopic(topic.name(), own, defaults, topic.unconfirmed());
    }
}
