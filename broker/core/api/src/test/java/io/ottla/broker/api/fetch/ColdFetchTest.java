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
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** Asks for the cold records of partition 0, and for those that partition 1 has got since the start. */
    private Answered<FetchResponse> fetchBoth(int minBytes, int maxWaitMs) {
        Answered<FetchResponse> fetch =
                requests.sendFetch(Requests.fetchRequest("topic", Requests.at(0, 0), Requests.at(1, 1))
                        .minBytes(minBytes)
                        .maxWaitMs(maxWaitMs));
        broker.turnShards();
        return fetch;
    }

    private static List<String> valuesOf(Answered<FetchResponse> fetch) {
        assertThat(fetch.isAnswered()).isTrue();
        return fetch.response().responses().getFirst().partitions().stream()
                .flatMap(data -> Records.values(data.records()).stream())
                .toList();
    }

    @Test
    void freshRecordsDoNotWaitForAColdPartitionWhichIsLoadedOnce() {
        requests.appendAll("topic", 1, "new");
        for (int i = 0; i < 10; i++) {
            assertThat(valuesOf(fetchBoth(1, 500))).containsExactly("1:new");
        }
        assertThat(broker.flushesDue()).isOne();
        broker.settle();
        assertThat(valuesOf(fetchBoth(1, 500))).containsExactly("0:a", "1:b", "2:c", "1:new");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 500, 5_000})
    void aNewRecordEndsTheWaitForTheDisk(int maxWaitMs) {
        Answered<FetchResponse> fetch = fetchBoth(1, maxWaitMs);
        broker.advanceShardsOnly(1_000);
        assertThat(fetch.isAnswered()).isFalse();
        broker.send(
                requests.produce,
                Requests.PRODUCE,
                Requests.produceRequest(1, "topic", 1, Records.batch(broker.nowMs(), "new")));
        broker.turnShards();
        assertThat(valuesOf(fetch)).containsExactly("1:new");
    }

    @ParameterizedTest
    @CsvSource({"0, 500", "1, 0", "10000, 0"})
    void aFetchThatWaitsForNothingStillGetsColdRecords(int minBytes, int maxWaitMs) {
        Answered<FetchResponse> fetch = fetchBoth(minBytes, maxWaitMs);
        broker.settle();
        assertThat(valuesOf(fetch)).containsExactly("0:a", "1:b", "2:c");
    }

    @Test
    void tooFewFreshRecordsWaitForTheDiskUntilTheirTimeIsUp() {
        requests.appendAll("topic", 1, "new");
        Answered<FetchResponse> hasty = fetchBoth(200, 100);
        Answered<FetchResponse> patient = fetchBoth(200, 500);
        assertThat(hasty.isAnswered()).isFalse();
        broker.advanceShardsOnly(200);
        assertThat(valuesOf(hasty)).containsExactly("1:new");
        broker.settle();
        assertThat(valuesOf(patient)).hasSize(4);
    }

    @Test
    void recordsThatAreColdAgainAfterTheirLoadDoNotStarve() {
        requests.appendAll("topic", 1, "new");
        assertThat(valuesOf(fetchBoth(1, 500))).hasSize(1);
        broker.settle();
        broker.partition("topic", 0).log().coldReads().distrust();
        Answered<FetchResponse> next = fetchBoth(1, 500);
        broker.settle();
        assertThat(valuesOf(next)).hasSize(4);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 99})
    void neitherTimeNorAnErrorMakesAColdLogLookEmpty(long offsetOfOther) {
        Answered<FetchResponse> fetch =
                requests.sendFetch(Requests.fetchRequest("topic", Requests.at(0, 0), Requests.at(1, offsetOfOther)));
        for (int i = 0; i < 4; i++) {
            broker.advanceShardsOnly(20_000);
        }
        broker.settle();
        assertThat(valuesOf(fetch)).hasSize(3);
    }

    @Test
    void aChangeOfLeaderEndsTheWaitForTheDisk() {
        Answered<FetchResponse> fetch = requests.sendFetch(
                Requests.fetchRequest("topic", Requests.at(0, 0).currentLeaderEpoch(0), Requests.at(1, 1)));
        broker.turnShards();
        broker.electWithoutSettling(broker.partition("topic", 0).topicId(), 0, 2);
        broker.runKeeper();
        broker.turnShards();
        assertThat(valuesOf(fetch)).isEmpty();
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
