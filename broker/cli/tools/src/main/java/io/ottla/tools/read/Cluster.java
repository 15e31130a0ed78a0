package io.ottla.tools.read;

import io.ottla.tools.command.FailedException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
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
