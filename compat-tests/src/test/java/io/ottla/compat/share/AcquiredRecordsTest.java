package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The records that one ShareFetch acquires. */
class AcquiredRecordsTest extends OnQueueBroker {
    private static final byte RECORD_LIMIT = 1;

    private RawWorker worker;

    @BeforeEach
    void openSession() {
        worker = queue.worker().open(0);
    }

    @Test
    void workersOfOneGroupGetDifferentRecords() {
        queue.append(4, 6);
        assertThat(worker.take()).containsExactly("0-9 x1");
        queue.append(5);

        assertThat(queue.worker().take()).containsExactly("10-14 x1");
        assertThat(worker.takeNow()).isEmpty();
    }

    @Test
    void onlyTheAcquiredBatchesAreSentAndTheLastOneIsWhole() {
        queue.append(4, 4, 4);

        ShareFetchResponseData response = worker.send(worker.fetch().setMaxRecords(5));

        assertThat(response.acquisitionLockTimeoutMs()).isEqualTo(30_000);
        assertThat(((MemoryRecords) RawWorker.partitions(response).getFirst().records()).records())
                .hasSize(8);
        assertThat(worker.take()).containsExactly("8-11 x1");
    }

    @Test
    void theRecordLimitCutsBatches() {
        queue.append(4, 4);

        assertThat(worker.take(worker.fetch().setMaxRecords(5).setShareAcquireMode(RECORD_LIMIT)))
                .containsExactly("0-4 x1");
        assertThat(worker.take()).containsExactly("5-7 x1");
    }

    @Test
    void theBatchSizeDividesTheRanges() {
        queue.append(1, 1, 1, 1);

        assertThat(worker.take(worker.fetch().setMaxRecords(3).setBatchSize(1)))
                .containsExactly("0-0 x1", "1-1 x1", "2-2 x1");
    }

    @Test
    void onlyTheFirstBatchMayExceedTheByteLimit() {
        queue.append(2, 2);

        assertThat(worker.take(worker.fetch().setMaxBytes(1))).containsExactly("0-1 x1");
    }

    @Test
    void tooFewBytesAreDeliveredWhenTheTimeIsUp() {
        queue.append(1);

        assertThat(worker.take(worker.fetch().setMinBytes(10_000).setMaxWaitMs(50)))
                .containsExactly("0-0 x1");
    }

    @Test
    void theRecordLimitHoldsForAllPartitionsTogether() {
        worker.open(0, 1, 2);
        for (int partition = 0; partition < 3; partition++) {
            queue.appendTo(partition, 4, 1);
        }

        assertThat(worker.take(worker.fetch().setMaxRecords(10).setShareAcquireMode(RECORD_LIMIT)))
                .containsExactlyInAnyOrder("0-3 x1", "0-3 x1", "0-1 x1");
    }

    @Test
    void aFullWindowOpensWhenItsFirstRecordsAreDone() {
        queue.set("share.partition.max.record.locks", "100");
        queue.append(50, 50, 50);
        assertThat(worker.take()).containsExactly("0-99 x1");

        worker.acknowledge(50, 99, RawWorker.ACCEPT);
        assertThat(worker.takeNow()).isEmpty();
        worker.acknowledge(0, 49, RawWorker.ACCEPT);
        assertThat(worker.take()).containsExactly("100-149 x1");
    }
}
