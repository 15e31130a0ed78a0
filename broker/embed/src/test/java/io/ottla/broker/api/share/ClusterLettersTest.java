package io.ottla.broker.api.share;

import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster creates the topic for its first dead letter by itself. */
@Timeout(120)
@Tag("full")
class ClusterLettersTest {
    @Test
    void aJobOutOfAttemptsGetsItsLetterWhileABrokerIsDown() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(
                Collections.nCopies(3, 0),
                (id, settings) ->
                        DefaultQueue.withDefaults(settings).set("ottla.group.share.retry.backoff.ms", "10"))) {
            cluster.stop(3);
            DefaultQueue queue = DefaultQueue.at(cluster.broker(1).bootstrapServers());
            queue.send("jobs", "bad");
            AtomicInteger attempts = new AtomicInteger();

            queue.work(List.of("jobs"), 1, job -> {
                if (job.equals("bad") && attempts.incrementAndGet() == 5) {
                    sendLast(queue);
                }
                return job.equals("bad") ? RELEASE : ACCEPT;
            });

            assertThat(queue.first("dlq.of.jobs").value()).isEqualTo("bad");
        }
    }

    private static void sendLast(DefaultQueue queue) {
        try {
            queue.send("jobs", "last");
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
