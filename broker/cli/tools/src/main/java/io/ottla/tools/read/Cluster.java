package io.ottla.tools.read;

import io.ottla.tools.command.FailedException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Asks for the facts that a consumer does not tell. One client serves a whole read, since each login costs CPU time. */
record Cluster(Admin admin) implements AutoCloseable {
    /** The consumer may have heard of a new topic from one broker, while another broker does not know it yet. */
    private static final int TRIES_AT_UNKNOWN_TOPIC = 50;

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** Connects in the background. The client is as patient as the consumer with these settings. */
    static Cluster beside(Map<String, Object> ofConsumer) {
        Map<String, Object> settings = new HashMap<>(ofConsumer);
        settings.put("request.timeout.ms", ofConsumer.get("default.api.timeout.ms"));
        return new Cluster(Admin.create(settings));
    }

    /** @param topics those that the consumer has found */
    Map<String, Uuid> ids(List<String> topics) {
        Map<String, Uuid> ids = new HashMap<>();
        await(() -> admin.describeTopics(topics).allTopicNames())
                .forEach((topic, description) -> ids.put(topic, description.topicId()));
        return ids;
    }

    /** Returns the ends of partitions with their open transactions. */
    Map<TopicPartition, Long> highWatermarks(List<TopicPartition> partitions) {
        Map<TopicPartition, OffsetSpec> asked = new HashMap<>();
        partitions.forEach(partition -> asked.put(partition, OffsetSpec.latest()));
        Map<TopicPartition, Long> ends = new HashMap<>();
        await(() -> admin.listOffsets(asked).all()).forEach((partition, end) -> ends.put(partition, end.offset()));
        return ends;
    }

    /** True also if the user may not see the topic's settings. */
    boolean mayBeCompacted(String topic) {
        return settingOf(List.of(topic), "cleanup.policy")
                .getOrDefault(topic, "compact")
                .contains("compact");
    }

    /** Returns the value of a setting by the names of the topics. A topic whose setting is unknown is left out. */
    Map<String, String> settingOf(List<String> topics, String key) {
        Map<String, String> values = new TreeMap<>();
        try {
            admin.describeConfigs(describable(topics))
                    .all()
                    .get()
                    .forEach((topic, settings) -> Optional.ofNullable(settings.get(key))
                            .map(ConfigEntry::value)
                            .ifPresent(value -> values.put(topic.name(), value)));
            return Collections.unmodifiableMap(values);
        } catch (ExecutionException unknown) {
            return Map.of();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Map.of();
        }
    }

    /** A refused request would put a user who may only read into the audit log and into {@code ottla status}. */
    private List<ConfigResource> describable(List<String> topics) throws ExecutionException, InterruptedException {
        return admin
                .describeTopics(topics, new DescribeTopicsOptions().includeAuthorizedOperations(true))
                .allTopicNames()
                .get()
                .values()
                .stream()
                .filter(topic -> Optional.ofNullable(topic.authorizedOperations())
                        .orElse(Set.of())
                        .contains(AclOperation.DESCRIBE_CONFIGS))
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic.name()))
                .toList();
    }

    private static <T> T await(Supplier<KafkaFuture<T>> request) {
        for (int tries = 1; ; tries++) {
            try {
                return request.get().get();
            } catch (ExecutionException failure) {
                if (!(failure.getCause() instanceof UnknownTopicOrPartitionException)
                        || tries == TRIES_AT_UNKNOWN_TOPIC) {
                    throw failure.getCause() instanceof RuntimeException cause
                            ? cause
                            : new FailedException(failure.getCause().toString());
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new FailedException("interrupted");
            }
        }
    }

    @Override
    public void close() {
        admin.close(Duration.ZERO);
    }
}
