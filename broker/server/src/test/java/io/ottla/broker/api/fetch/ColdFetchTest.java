package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests fetches of records that are on the disk, but not in the page cache. Another thread reads these records.
 * Meanwhile, the thread that owns the partition serves other requests.
 */
class ColdFetchTest {
    private SimulatedBroker broker;
    private Requests requests;

    /** After a restart, records are assumed to be on the disk only. */
    @BeforeEach
    void fillAndStartAgain() {
        SimulatedBroker before = SimulatedBroker.start(1);
        before.createTopic("topic", 2);
        new Requests(before).appendAll("topic", 0, "a", "b", "c");
        new Requests(before).appendAll("topic", 1, "z");
        before.stop();
        broker = before.startAgain(before.disk);
        requests = new Requests(broker);
    }

    @Test
    void theFirstReadOfRecordsOnTheDiskRunsOnAnotherThread() {
        Answered<FetchResponse> behind = requests.sendFetch(Requests.fetchRequest("topic", Requests.at(0, 1)));
        broker.turnShards();
        assertThat(behind.isAnswered()).isFalse();
        Answered<FetchResponse> other = requests.sendFetch(Requests.fetchRequest("topic", Requests.at(1, 1)));
        broker.turnShards();
        assertThat(other.isAnswered()).isTrue();

        broker.settle();
        assertThat(Records.values(Requests.only(behind.response()).records())).containsExactly("1:b", "2:c");

        Answered<FetchResponse> again = requests.sendFetch(Requests.fetchRequest("topic", Requests.at(0, 1)));
        broker.turnShards();
        assertThat(again.isAnswered()).isTrue();
    }

    @Test
    void onlyAFetchOfTheDamagedBatchGetsAnError() throws IOException {
        Path log = broker.partition("topic", 0).log().folder().resolve("00000000000000000000.log");
        int batchBytes = Records.batch(0, "a").sizeInBytes();
        // A bit in the last byte of the second batch.
        broker.disk.flipBit(log, 8L * (2 * batchBytes - 1));

        assertThat(Records.values(requests.read("topic", 0, 0).records())).containsExactly("0:a");
        FetchResponse.PartitionData damaged = requests.read("topic", 0, 1);
        assertThat(damaged.errorCode()).isEqualTo(ErrorCode.CORRUPT_MESSAGE.code());
        assertThat(damaged.records().sizeInBytes()).isZero();
        assertThat(Records.values(requests.read("topic", 0, 2).records())).containsExactly("2:c");
        assertThat(requests.append("topic", 0, Records.batch(broker.nowMs(), "d"))
                        .errorCode())
                .isZero();
    }

    @Test
    void recordsBeforeADamagedBatchAreSentWithoutWaitingForMore() throws IOException {
        int batchBytes = Records.batch(0, "a").sizeInBytes();
        // A bit in the last byte of the second batch.
        broker.disk.flipBit(
                broker.partition("topic", 0).log().folder().resolve("00000000000000000000.log"),
                8L * (2 * batchBytes - 1));

        Answered<FetchResponse> fetch = requests.sendFetch(Requests.fetchRequest("topic", Requests.at(0, 0))
                .minBytes(2 * batchBytes)
                .maxWaitMs(500));
        broker.settle();

        assertThat(Records.values(Requests.only(fetch.response()).records())).containsExactly("0:a");
    }

    @Test
    void aFetchOfZeroBytesStillGetsABatch() {
        FetchResponse response = broker.call(
                requests.fetch,
                Requests.FETCH,
                Requests.fetchRequest("topic", Requests.at(0, 0)).maxBytes(0));

        assertThat(Records.values(Requests.only(response).records())).containsExactly("0:a");
    }

    /** The first partition fills the response, so the second one gets its high watermark, but no records. */
    @Test
    void readsNoMoreFromTheDiskThanFitsIntoTheResponse() {
        int batchBytes = Records.batch(0, "a").sizeInBytes();
        FetchRequest request = Requests.fetchRequest(
                        "topic",
                        Requests.at(0, 0).partitionMaxBytes(batchBytes),
                        Requests.at(1, 0).partitionMaxBytes(batchBytes))
                .maxBytes(batchBytes);

        FetchResponse first = broker.call(requests.fetch, Requests.FETCH, request);
        assertThat(first.responses().getFirst().partitions())
                .extracting(partition -> partition.records().sizeInBytes())
                .containsExactly(batchBytes, 0);
        assertThat(first.responses().getFirst().partitions().getLast().highWatermark())
                .isEqualTo(1);
    }
}
