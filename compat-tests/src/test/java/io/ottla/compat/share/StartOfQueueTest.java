package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** The first record that a share group gets. */
class StartOfQueueTest extends OnQueueBroker {
    @Test
    void latestSkipsTheRecordsBeforeTheFirstFetch() {
        queue.set("share.auto.offset.reset", "latest");
        queue.append(3);
        RawWorker worker = queue.worker().open(0);
        queue.append(2);

        assertThat(worker.take()).containsExactly("3-4 x1");
    }

    @Test
    void aDurationSkipsOlderRecords() {
        queue.set("share.auto.offset.reset", "by_duration:PT1H");
        for (int minutes : List.of(120, 30, 0)) {
            queue.appendTo(
                    0,
                    1,
                    System.currentTimeMillis() - Duration.ofMinutes(minutes).toMillis());
        }

        assertThat(queue.worker().take()).containsExactly("1-2 x1");
    }

    @Test
    void withoutAYoungRecordOttlaStartsAtTheEndAndKafkaWaits() {
        queue.set("share.auto.offset.reset", "by_duration:PT1H");
        queue.appendTo(0, 1, System.currentTimeMillis() - Duration.ofHours(2).toMillis());
        RawWorker worker = queue.worker();
        if (broker.target().kind() == TargetKind.OTTLA) {
            worker.open(0);
        } else {
            Await.until(
                    WorkQueue.SOON,
                    () -> "the error",
                    () -> worker.errorOf(worker.fetch(0)) == Errors.OFFSET_NOT_AVAILABLE);
        }

        queue.appendTo(0, 1, System.currentTimeMillis());

        assertThat(worker.take()).containsExactly("1-1 x1");
    }

    @Test
    void theStartMovesWithThatOfTheLog() {
        queue.append(5, 5);
        queue.deleteBefore(5);
        RawWorker worker = queue.worker();
        assertThat(worker.take()).containsExactly("5-9 x1");
        worker.acknowledge(5, 9, RawWorker.RELEASE);

        queue.append(4, 1);
        queue.deleteBefore(14);

        assertThat(worker.take()).containsExactly("14-14 x1");
    }

    @Test
    void theNextWorkerStartsAtAnAlteredOffset() {
        queue.append(4, 6);
        RawWorker worker = queue.worker();
        worker.take();
        worker.acknowledge(0, 9, RawWorker.ACCEPT);
        worker.disconnect();

        Clients.get(broker.admin()
                .alterShareGroupOffsets(queue.name, Map.of(new TopicPartition(queue.name, 0), 4L))
                .all());

        assertThat(WorkQueue.next(queue.consumer(Map.of())))
                .map(ConsumerRecord::offset)
                .startsWith(4L)
                .hasSize(6);
    }
}
