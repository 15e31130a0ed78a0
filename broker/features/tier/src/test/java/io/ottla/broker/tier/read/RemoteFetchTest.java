package io.ottla.broker.tier.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.storage.remote.IndexKind;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Fetches of records that are in the bucket alone: offsets 0 to 79, in two segments of five pieces. */
@Tag("full")
class RemoteFetchTest {
    /** The files of two shards are enough for the cache to keep all ten pieces. */
    private final TieredTopic topic = new TieredTopic(2);

    private final RemoteSide remote = topic.remote;

    @BeforeEach
    void fill() {
        topic.addSegment(20);
        topic.addSegment(20);
        topic.requests.appendAll(TieredTopic.NAME, 0, "local");
        topic.move();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 8, 9, 39})
    void aConsumerReadsOnIntoTheLocalLog(long offset) {
        assertThat(topic.readFrom(offset)).isEqualTo(81);
    }

    @Test
    void readersShareTheDownloads() {
        topic.readFrom(0);
        topic.readFrom(0);
        assertThat(remote.reads.counts().downloadedBytes())
                .isBetween(40L * TieredTopic.BATCH_BYTES, 41L * TieredTopic.BATCH_BYTES);
    }

    @Test
    void onlyAReaderThatGoesOnMakesTheBrokerReadAhead() {
        topic.fetch(TieredTopic.from(34));
        assertThat(remote.reads.counts().cacheBytes()).isEqualTo(4L * TieredTopic.BATCH_BYTES);
        topic.fetch(TieredTopic.from(36));
        topic.fetch(TieredTopic.from(38));
        assertThat(topic.requests.read(TieredTopic.NAME, 0, 40).records().sizeInBytes())
                .isPositive();
    }

    @Test
    void segmentsThatTakeOneFetchAreReadAheadToo() {
        for (int i = 0; i < 3; i++) {
            topic.addSegment(1);
        }
        topic.move();
        List.of(80, 81, 83).forEach(offset -> topic.fetch(TieredTopic.from(offset)));
        assertThat(Records.values(topic.requests.read(TieredTopic.NAME, 0, 85).records()))
                .startsWith("85:a");
    }

    @Test
    void aFollowerIsSentToTheBucket() {
        topic.broker.apply(
                new PartitionChangeRecord().topicId(topic.id).partitionId(0).replicas(List.of(1, 2)));
        topic.broker.publishWithoutSettling();
        topic.broker.settle();
        topic.log().advanceLogStartOffset(3);
        var answer = topic.fetch(TieredTopic.from(79).replicaId(2));
        assertThat(answer.errorCode()).isEqualTo(ErrorCode.OFFSET_MOVED_TO_TIERED_STORAGE.code());
        assertThat(answer.logStartOffset()).isEqualTo(3);
    }

    @Test
    void aHungBucketHoldsUpNoOtherPartition() {
        var both =
                topic.requests.sendFetch(Requests.fetchRequest(TieredTopic.NAME, Requests.at(0, 0), Requests.at(1, 0))
                        .maxWaitMs(60_000));
        topic.broker.settle();
        topic.requests.appendAll(TieredTopic.NAME, 1, "new");
        assertThat(both.response().responses().getFirst().partitions())
                .flatMap(data -> Records.values(data.records()))
                .containsExactly("0:new");
    }

    @Test
    void anImpatientFetchWaitsBrieflyAndItsDownloadOutlivesIt() {
        topic.fetch(TieredTopic.from(0));
        var fetch = topic.requests.sendFetch(TieredTopic.from(20).minBytes(0));
        topic.broker.settle();
        topic.broker.advance(499);
        assertThat(fetch.isAnswered()).isFalse();
        topic.broker.advance(2);
        assertThat(Requests.only(fetch.response()).errorCode()).isZero();
        remote.work();
        assertThat(Records.values(topic.requests.read(TieredTopic.NAME, 0, 20).records()))
                .startsWith("20:a");
    }

    @Test
    void theQuotaHoldsBackRemoteRecordsAlone() {
        remote.set("remote.log.manager.fetch.max.bytes.per.second", 1_100);
        assertThat(topic.readFrom(0)).isEqualTo(8);
        assertThat(topic.readFrom(80)).isEqualTo(81);
        remote.pass(6);
        assertThat(topic.readFrom(8)).isEqualTo(16);
    }

    @Test
    void theCacheKeepsItsLimitAndClosesItsFilesAtRest() {
        topic.readFrom(80);
        int openFiles = topic.broker.disk.openFiles();
        remote.set(RemoteSide.CACHE_BYTES, 30_000);
        assertThat(topic.readFrom(0)).isEqualTo(81);
        assertThat(remote.reads.counts().cacheBytes()).isBetween(1L, 30_000L);
        remote.pass(21);
        assertThat(topic.broker.disk.openFiles()).isEqualTo(openFiles);
    }

    @Test
    void readersOfAFullCacheTakeTurns() {
        remote.set(RemoteSide.CACHE_BYTES, 1);
        var first = topic.requests.sendFetch(TieredTopic.from(0).maxWaitMs(5_000));
        var second = topic.requests.sendFetch(TieredTopic.from(40).maxWaitMs(5_000));
        assertThat(Records.values(Requests.only(topic.await(second)).records())).startsWith("40:a");
        assertThat(Records.values(Requests.only(first.response()).records())).startsWith("0:a");
    }

    @Test
    void aDiskThatRefusesProducersHoldsOnePieceAtATime() {
        topic.broker.leaveRoomFor(40_000);
        remote.pass(2);
        assertThat(topic.readFrom(0)).isEqualTo(81);
        assertThat(remote.reads.counts().cacheBytes()).isEqualTo(4L * TieredTopic.BATCH_BYTES);
    }

    @Test
    void aMissingSegmentIsAnErrorUntilItsRecordsAreDeleted() throws IOException {
        remote.bucket.delete(topic.segment(0));
        assertThat(topic.errorAt(0)).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(topic.readFrom(40)).isEqualTo(81);
        topic.log().advanceLogStartOffset(40);
        assertThat(topic.errorAt(0)).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE);
    }

    @Test
    void offsetsWithoutRecordsArePassed() {
        topic.log().skipTo(90, topic.broker.nowMs());
        topic.requests.appendAll(TieredTopic.NAME, 0, "later");
        topic.move();
        assertThat(Records.values(topic.fetch(TieredTopic.from(81)).records())).containsExactly("90:later");
    }

    /** The places are in a batch's offset, length, leader epoch, magic byte and records. */
    @ParameterizedTest
    @CsvSource({"7, 12", "9, 17", "15, 12", "16, 12", "70, 12"})
    void aDamagedBatchIsRefusedUntilItIsMended(int place, long nextReadable) throws IOException {
        topic.flipInLog(5 * TieredTopic.BATCH_BYTES + place);
        assertThat(topic.readFrom(0)).isEqualTo(10);
        assertThat(topic.errorAt(10)).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR);
        assertThat(topic.readFrom(nextReadable)).isEqualTo(81);
        topic.flipInLog(5 * TieredTopic.BATCH_BYTES + place);
        remote.pass(2);
        assertThat(topic.readFrom(0)).isEqualTo(81);
    }

    /** The places are in an entry's offset and position. */
    @ParameterizedTest
    @CsvSource({"3, 0", "3, 25", "7, 0", "7, 25"})
    void aWrongOffsetIndexDoesNoHarm(int place, long offset) throws IOException {
        for (int entry = 0; entry < 19; entry++) {
            topic.flipInIndex(0, IndexKind.OFFSET, 8 * entry + place);
        }
        topic.hideDamage(0, IndexKind.OFFSET);
        assertThat(topic.readFrom(offset)).isEqualTo(81);
    }
}
