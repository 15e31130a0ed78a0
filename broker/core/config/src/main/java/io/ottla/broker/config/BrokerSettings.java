package io.ottla.broker.config;

import io.ottla.controller.configdef.ConfigValues;
import java.util.Map;

/**
 * The settings with which the request handlers start. Some settings can change later. Their current values are in the
 * cluster image.
 *
 * @param shards the number of shard threads
 * @param defaultPartitions the partitions of a topic that is created without a count
 * @param defaultReplicationFactor the replicas of a topic that is created without a count
 * @param maxRequestPartitions the most partitions in one answer to DescribeTopicPartitions
 * @param requestTimeoutMs how long a request about transactions waits for the answer of another broker
 */
public record BrokerSettings(
        int shards,
        boolean autoCreateTopics,
        boolean deleteTopics,
        int defaultPartitions,
        short defaultReplicationFactor,
        int maxRequestPartitions,
        int fetchMaxBytes,
        int fetchSessionSlots,
        int requestTimeoutMs) {

    static BrokerSettings of(ConfigValues values, Map<String, String> given) {
        return new BrokerSettings(
                OttlaKeys.shards(given, Runtime.getRuntime().availableProcessors()),
                values.booleanValue("auto.create.topics.enable"),
                values.booleanValue("delete.topic.enable"),
                values.intValue("num.partitions"),
                (short) values.intValue("default.replication.factor"),
                values.intValue("max.request.partition.size.limit"),
                values.intValue("fetch.max.bytes"),
                values.intValue("max.incremental.fetch.session.cache.slots"),
                values.intValue("request.timeout.ms"));
    }
}
