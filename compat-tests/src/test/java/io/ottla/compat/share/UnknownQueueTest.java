package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.OnBothTargets;
import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Unknown topics and partitions are errors of their own parts of a request. The broker has no authorizer. */
class UnknownQueueTest extends OnBothTargets {
    @Test
    void anUnknownPartitionAndADeletedTopicLeaveTheSessionOpen() {
        String topic = uniqueTopic("deleted-queue");
        Clients.createTopic(target, topic, 1, Map.of());
        try (Admin admin = Clients.admin(target);
                ShareConnection connection = new ShareConnection(target)) {
            Uuid topicId = Clients.get(admin.describeTopics(List.of(topic)).allTopicNames())
                    .get(topic)
                    .topicId();
            RawWorker worker = new RawWorker(connection, topic, topicId);
            assertThat(worker.errorOf(worker.fetch(7))).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);

            Clients.get(admin.deleteTopics(List.of(topic)).all());

            Await.until(
                    Duration.ofSeconds(20),
                    () -> "the deletion",
                    () -> worker.acknowledge(0, 0, RawWorker.ACCEPT) == Errors.UNKNOWN_TOPIC_ID);
            assertThat(worker.errorOf(worker.fetch(0).setShareSessionEpoch(0))).isEqualTo(Errors.UNKNOWN_TOPIC_ID);
        }
    }
}
