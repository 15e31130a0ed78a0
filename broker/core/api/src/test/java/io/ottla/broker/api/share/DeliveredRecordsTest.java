package io.ottla.broker.api.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.share.SimulatedQueue.Worker;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ErrorCode;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What a ShareFetch takes from the logs, and what keeps it from doing so. */
class DeliveredRecordsTest {
    private final SimulatedQueue queue = new SimulatedQueue();

    private PartitionLog log() {
        return queue.broker.partition(SimulatedQueue.TOPIC, 0).log();
    }

    @Test
    void recordsFromTheDiskAreDeliveredWithinTheSameFetch() {
        queue.append(0, "a", "b", "c");
        queue.append(1, "d");
        queue.worker(0, 1).fetch(request -> request.maxRecords(1));
        log().coldReads().distrust();

        Worker worker = queue.worker(0, 1).fetch(request -> request.maxWaitMs(0));

        assertThat(worker.acquired()).containsExactly("0:1-2 x1", "1:0-0 x1");
        assertThat(Records.values(worker.answers().getFirst().records())).containsExactly("1:b", "2:c");
    }

    @Test
    void aGapAtTheEndOfTheLogIsWaitedOutAndPassed() {
        queue.append(0, "a");
        Worker worker = queue.worker(0).fetch().acknowledge(0, SimulatedQueue.ACCEPT);
        log().skipTo(50_000, queue.broker.nowMs());
        log().updateHighWatermark(50_000);
        assertThat(worker.fetch().waits()).isTrue();

        queue.append(0, "b");

        assertThat(worker.acquired()).containsExactly("0:50000-50000 x1");
    }

    @Test
    void deliveredRecordsCountAsTheLeadersTraffic() {
        queue.append(0, "a", "b");
        long written = log().sizeBytes();

        queue.worker(0).fetch();

        assertThat(queue.broker.partition(SimulatedQueue.TOPIC, 0).leaderBytes())
                .hasValue(2 * written);
    }

    @Test
    void busyPartitionsTakeTurns() {
        queue.append(0, "a", "b");
        queue.append(1, "c", "d");
        Worker worker = queue.worker(0, 1);

        assertThat(worker.fetch(request -> request.maxRecords(1)).acquired()).containsExactly("0:0-0 x1");
        worker.acknowledge(0, SimulatedQueue.ACCEPT);
        assertThat(worker.fetch(request -> request.maxRecords(1)).acquired()).containsExactly("1:0-0 x1");
    }

    @Test
    void aThrottledWorkerUsesUpNoDelivery() {
        queue.append(0, "a".repeat(20_000), "b");
        queue.requests.setQuota("consumer_byte_rate", 1_000);
        Worker worker = queue.worker(0).fetch();
        assertThat(worker.acquired()).containsExactly("0:0-0 x1");
        assertThat(worker.last.throttledMs()).isPositive();

        assertThat(worker.fetch().acquired()).isEmpty();
        queue.broker.advance(12_000);
        assertThat(worker.fetch().acquired()).containsExactly("0:1-1 x1");
    }

    @Test
    void aSessionWithVeryManyUnknownPartitionsIsNotKept() {
        queue.worker(IntStream.range(2, 502).toArray()).fetch();
        Worker greedy = queue.worker(IntStream.range(2, 503).toArray()).fetch();

        assertThat(greedy.fetchError()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(queue.shares.sessionCount()).isEqualTo(1);
    }

    @Test
    void aClusterWithoutShareGroupsRefusesTheRequest() {
        queue.setShareVersion(0);

        assertThat(queue.worker(0).fetch().last.response().errorCode()).isEqualTo(ErrorCode.UNSUPPORTED_VERSION.code());
    }
}
