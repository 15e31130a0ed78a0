package io.ottla.broker.config;

import java.util.Set;

/**
 * Keys that Kafka 4 does not know, but that many files and topics still have, from older releases or from the templates
 * of distributions. A cluster in KRaft mode loses nothing with them. So this list lacks the former keys that refuse
 * records, such as {@code message.timestamp.difference.max.ms}.
 */
public final class LeftoverKeys {
    public static final String REASON = "Apache Kafka 4 has no use for it either";

    /** An unfinished migration from ZooKeeper has a check of its own. */
    private static final String OF_ZOOKEEPER = "(zookeeper|password[.]encoder)[.].*";

    /** These keys of Confluent's stock files turn on no feature for clients: they report usage, or size its own topics. */
    private static final String OF_CONFLUENT =
            "confluent[.](support[.].*|.*[.]topic[.](replication[.]factor|replicas))";

    private static final Set<String> KEYS = Set.of(
            // Kafka 3 reads these only with ZooKeeper.
            "broker.id.generation.enable",
            "reserved.broker.max.id",
            "controlled.shutdown.max.retries",
            "controlled.shutdown.retry.backoff.ms",
            "inter.broker.protocol.version",
            // These concern the formats of messages from before Kafka 0.11.
            "log.message.format.version",
            "message.format.version",
            "log.message.downconversion.enable",
            "message.downconversion.enable",
            // Kafka 3.0 has replaced these by the listeners.
            "port",
            "host.name",
            "advertised.port",
            "advertised.host.name",
            // A commit always waits for all replicas in sync, and MBeans need no reporter.
            "offsets.commit.required.acks",
            "auto.include.jmx.reporter",
            // Bitnami's image and chart write these, which no broker reads.
            "logs.dir",
            "max.partition.fetch.bytes",
            "max.request.size");

    private LeftoverKeys() {}

    public static boolean has(String key) {
        return KEYS.contains(key) || key.matches(OF_ZOOKEEPER) || key.matches(OF_CONFLUENT);
    }
}
