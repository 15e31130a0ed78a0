package io.ottla.broker.node.simulation;

import static io.ottla.broker.node.simulation.ScriptedPartition.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.repair.HoleReport;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.OffsetRange;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A sector gives an I/O error at each read. Each segment has ten batches with one record each, and no scrub runs. */
@Tag("full")
class BadSectorTest {
    private static final int BATCHES = 25;
    private static final int BATCHES_PER_SEGMENT = 10;
    private static final long PRODUCER_ID = 1L << 40;

    private final ScriptedPartition partition = new ScriptedPartition(1, node -> "\nottla.scrub.interval.ms=604800000");
    private final SimulatedCluster cluster = partition.cluster;
    private final int batchBytes =
            partition.batch("at " + partition.nowMs()).build().remaining();

    @AfterEach
    void close() {
        partition.close();
    }

    /** The sector lies at the segment's start, within a batch, across two batches, at its end, or in the active one. */
    @ParameterizedTest
    @CsvSource({"10, 0, 10, 11", "13, 240, 13, 14", "13, 0, 12, 14", "19, 470, 19, 20", "22, 240, 22, 23"})
    void aSingleReplicaGivesUpOnlyTheBatchesThatTheSectorTouches(long offset, int at, long fromOffset, long toOffset) {
        fillOn(List.of(1));
        breakSector(1, offset, at);
        OffsetRange touched = new OffsetRange(fromOffset, toOffset);

        awaitRefusal(fromOffset);
        assertThat(partition.giveUp().holes()).containsExactly(touched);
        awaitServed(toOffset);
        giveUp(touched);

        assertThat(partition.offsets(1)).isEqualTo(offsetsWithout(touched));
        awaitServed(fromOffset);
    }

    @Test
    void theReadableBytesOfGivenUpRecordsAreKept() {
        fillOn(List.of(1));
        byte[] segment = partition.files(1).copyOf(partition.segments(1).get(1));
        breakSector(1, 13, 240);
        awaitRefusal(13);

        giveUp(new OffsetRange(13, 14));

        assertThat(filesOf(1, ".lost")).singleElement().satisfies(file -> {
            ByteBuffer kept = partition.files(1).content(file);
            assertThat(kept.remaining()).isEqualTo(batchBytes);
            assertThat(kept.slice(0, 100)).isEqualTo(ByteBuffer.wrap(segment, 3 * batchBytes, 100));
            assertThat(StandardCharsets.ISO_8859_1.decode(kept).toString()).contains("unreadable");
        });
    }

    @Test
    void eachOfSeveralSectorsCostsOnlyItsBatch() {
        fillOn(List.of(1));
        breakSector(1, 12, 240);
        breakSector(1, 16, 240);
        awaitRefusal(12);

        partition.await("the repair has found the second sector", () -> {
            partition.giveUp(new OffsetRange(12, 13));
            return partition.log(1).coldReads().damageAt(16).isPresent();
        });
        giveUp(new OffsetRange(12, 17));

        assertThat(partition.offsets(1)).hasSize(BATCHES - 2).doesNotContain(12L, 16L);
        assertThat(filesOf(1, ".lost")).hasSize(2);
    }

    @Test
    void twoReplicasWithBadSectorsAtDifferentPlacesRepairEachOther() {
        fillOn(List.of(1, 2));
        breakSector(1, 12, 240);
        breakSector(2, 16, 240);

        LongStream.range(0, BATCHES).forEach(this::awaitServed);
        partition.cluster.operator().prefer(partition.id(), 2);
        partition.await("node 2 leads", () -> partition.state().leader() == 2);
        LongStream.range(0, BATCHES).forEach(this::awaitServed);

        List.of(1, 2).forEach(this::awaitAllBatches);
    }

    @Test
    void aBatchOfACompactedTopicIsGivenUpIfNoReplicaCanReadItsHeader() {
        List<Integer> replicas = List.of(1, 2);
        fillOn(replicas);
        partition.configure("min.compaction.lag.ms", "86400000");
        partition.configure("cleanup.policy", "compact");
        replicas.forEach(node -> breakSector(node, 10, 0));
        OffsetRange touched = new OffsetRange(10, 11);
        awaitRefusal(10);
        partition.awaitDamage(2);

        giveUp(touched);

        assertThat(partition.offsets(partition.state().leader())).isEqualTo(offsetsWithout(touched));
    }

    @Test
    void aConsumerGoesOnWithinTenSecondsAtTheSectorOfALeader() {
        fillOn(ALL);
        breakSector(1, 13, 240);
        long beganMs = partition.nowMs();

        awaitServed(13);

        assertThat(partition.nowMs() - beganMs).isLessThan(10_000);
        awaitAllBatches(1);
    }

    /** No checkpoint has passed the sector yet, so a torn write would end the log there. */
    @ParameterizedTest
    @CsvSource({"13, 240", "19, 470", "22, 240"})
    void aStartAfterAPowerFailureKeepsTheBatchesBehindTheSector(long offset, int at) {
        fillOn(List.of(1));
        partition.segments(1).forEach(partition.files(1)::writeBack);
        cluster.host(1).losePower();
        breakSector(1, offset, at);
        filesOf(1, ".timeindex").forEach(partition.files(1)::delete);
        partition.start(1);

        awaitServed(offset + 1);
        assertThat(partition.log(1).logEndOffset()).isEqualTo(BATCHES);
    }

    @ParameterizedTest
    @CsvSource({
        ".index, 1",
        ".timeindex, 1",
        ".snapshot, 1",
        "-checkpoint, 1",
        "partition.metadata, 1",
        "segment-list, 2"
    })
    void aSectorInAnotherFileCostsNoRecord(String suffix, int replicas) {
        fillOn(ALL.subList(0, replicas));
        partition.restart(1, () -> {
            List<Path> files = partition
                    .files(1)
                    .below(StoredFiles.ROOT)
                    .filter(file -> file.toString().endsWith(suffix))
                    .filter(file -> partition.files(1).content(file).hasRemaining())
                    .toList();
            assertThat(files).isNotEmpty();
            files.forEach(file -> partition.files(1).breakSector(file, 0));
        });

        LongStream.range(0, BATCHES).forEach(this::awaitServed);
        partition.fill(1);
        assertThat(partition.log(1).health().damage()).isEmpty();
        assertThat(partition.offsets(1)).hasSizeGreaterThanOrEqualTo(BATCHES);
    }

    /** The sector lies at the start of the log, in its middle, or at its end. */
    @ParameterizedTest
    @ValueSource(ints = {0, 50, 99})
    void aVoterCopiesItsMetadataLogAgain(int percent) {
        fillOn(ALL);
        Path folder = cluster.plan().metadataLog();

        partition.restart(2, () -> {
            Path segment = partition.files(2).segmentsIn(folder).getLast();
            partition
                    .files(2)
                    .breakSector(segment, partition.files(2).content(segment).limit() * (long) percent / 100);
        });

        partition.await("node 2 has all metadata", () -> cluster.metadata().isStoredOn(cluster.host(2)));
        partition.awaitSound();
        cluster.metadata().compareLogs();
    }

    @Test
    void aSectorThatIsReadableAgainLeavesNoDamageBesideALastingOne() throws IOException {
        fillOn(List.of(1));
        partition.flip(1, 0, 2);
        partition.restart(1, () -> breakSector(1, 13, 240));
        awaitRefusal(2);
        awaitRefusal(13);

        cluster.host(1).disk().healSectors(partition.segments(1).get(1));

        partition.await(
                "only the flipped bit is left",
                () -> partition.log(1).health().damage().equals(List.of(new OffsetRange(2, 3))));
    }

    /** The move would otherwise fail at the sector, and take the whole log directory offline. */
    @ParameterizedTest
    @CsvSource({"13, 1", "24, 1", "24, 3"})
    void aMoveWaitsAtASectorUntilItsBatchIsRepairedOrGivenUp(long offset, int replicas) {
        fillOn(ALL.subList(0, replicas));
        breakSector(1, offset, 240);

        Path target = partition.move(1);
        cluster.run(5_000);

        assertThat(partition.node(1).partition(partition.id())).isNotNull();
        giveUp(new OffsetRange(offset, offset + 1));
        partition.await("the log has moved", () -> partition.log(1).folder().startsWith(target));
        assertThat(partition.offsets(1)).hasSize(replicas == 1 ? BATCHES - 1 : BATCHES);
    }

    @Test
    void compactionGoesOnWhenTheSectorIsReadableAgain() throws IOException {
        fillOn(List.of(1));
        partition.configure("cleanup.policy", "delete");
        breakSector(1, 13, 240);
        partition.configure("min.cleanable.dirty.ratio", "0.01");
        partition.configure("cleanup.policy", "compact");
        partition.await(
                "compaction has failed", () -> partition.log(1).compactor().isUncleanable());

        cluster.host(1).disk().healSectors(partition.segments(1).get(1));

        partition.await(
                "the log is compacted",
                () -> partition.log(1).compactor().cleanedOffset().orElse(0) == 2 * BATCHES_PER_SEGMENT);
    }

    @Test
    void readersWaitAtASectorOfATransactionIndexUntilItIsReadableAgain() throws IOException {
        Path index = breakTransactionIndexOn(List.of(1));

        assertThat(partition.read(1, 0).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
        cluster.run(30_000);
        assertThat(partition.log(1).health().readErrors()).isNotEmpty();
        cluster.host(1).disk().healSectors(index);

        awaitServed(0);
        assertThat(partition.read(1, 0).abortedTransactions()).hasSize(1);
        assertThat(partition.log(1).health().damage()).isEmpty();
    }

    @Test
    void aReplicaRepairsASectorOfItsTransactionIndex() {
        breakTransactionIndexOn(ALL);

        awaitServed(0);
        partition.await("node 1 is repaired", () -> !partition.log(1).health().isDamaged());
        partition.awaitSound();
        cluster.operator().prefer(partition.id(), 1);
        partition.await("node 1 leads", () -> partition.state().leader() == 1);

        awaitServed(0);
        assertThat(partition.read(1, 0).abortedTransactions()).hasSize(1);
    }

    /** The log begins with an aborted transaction. Returns node 1's index of it. */
    private Path breakTransactionIndexOn(List<Integer> replicas) {
        cluster.log().expectFindings();
        partition.create(replicas);
        partition.configure("internal.segment.bytes", String.valueOf(BATCHES_PER_SEGMENT * batchBytes));
        partition.append(
                partition.batch("aborted").producer(PRODUCER_ID, (short) 0, 0).transactional());
        partition.append(partition.abort(PRODUCER_ID));
        partition.fill(BATCHES);
        partition.await("all is committed", () -> partition.log(1).highWatermark() == BATCHES + 2);
        Path index = filesOf(1, ".txnindex").getFirst();
        partition.files(1).breakSector(index, 0);
        return index;
    }

    private void fillOn(List<Integer> replicas) {
        cluster.log().expectFindings();
        partition.create(replicas);
        partition.configure("internal.segment.bytes", String.valueOf(BATCHES_PER_SEGMENT * batchBytes));
        partition.configure("index.interval.bytes", "1000");
        partition.fill(BATCHES);
        partition.await("all is committed", () -> partition.log(1).highWatermark() == BATCHES);
    }

    /** Breaks the sector of {@link SimulatedDisk#BAD_SECTOR_BYTES} that has the byte {@code at} of a batch. */
    private void breakSector(int node, long offset, int at) {
        Path segment = partition.segments(node).get((int) offset / BATCHES_PER_SEGMENT);
        partition.files(node).breakSector(segment, offset % BATCHES_PER_SEGMENT * batchBytes + at);
    }

    /** Repeats the fetch, as a consumer does after an error or a closed connection. */
    private void awaitServed(long offset) {
        partition.await(
                "offset " + offset + " is served",
                () -> partition.state().hasLeader()
                        && partition.tryToRead(partition.state().leader(), offset).stream()
                                .anyMatch(fetched -> fetched.records() != null
                                        && fetched.records().sizeInBytes() > 0));
    }

    private void awaitRefusal(long offset) {
        partition.await(
                "offset " + offset + " is refused",
                () -> partition.tryToRead(1, offset).stream()
                        .anyMatch(fetched -> fetched.errorCode() != 0
                                && partition.log(1).coldReads().damageAt(offset).isPresent()));
    }

    private void giveUp(OffsetRange range) {
        partition.await("the log is intact", () -> {
            HoleReport report = partition.giveUp(range);
            return report.refusal().isEmpty() && report.unreadable().isEmpty();
        });
    }

    private void awaitAllBatches(int node) {
        partition.await(
                "node " + node + " is repaired",
                () -> partition.offsets(node).size() == BATCHES
                        && !partition.log(node).health().isDamaged());
    }

    private static List<Long> offsetsWithout(OffsetRange lost) {
        return LongStream.range(0, BATCHES)
                .filter(offset -> !lost.contains(offset))
                .boxed()
                .toList();
    }

    private List<Path> filesOf(int node, String suffix) {
        return partition.files(node).in(partition.segments(node).getFirst().getParent()).stream()
                .filter(file -> file.toString().endsWith(suffix))
                .toList();
    }
}
