package io.ottla.storage.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ottla.storage.disk.sim.SimulatedCrash;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.repair.SegmentRepair.Next;
import io.ottla.storage.log.repair.SourceTerms;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** A log gets its damaged records from another replica. Each segment has a few batches. */
@Guarantee("replica-repair")
class SegmentRepairTest {
    private static final int ROUNDS = 6;
    private static final long RECORD_BIT = Byte.SIZE * (RecordBatch.HEADER_SIZE + 8L);
    private static final SourceTerms STRICT = new SourceTerms(false, false, 0, 0);

    private final RepairTestBed bed = new RepairTestBed(1).fill(ROUNDS);
    private final long endOffset = bed.logs.log.logEndOffset();
    private final List<AbortedTransaction> aborted = bed.logs.log.abortedTransactions(0, endOffset);
    private final List<ByteBuffer> original =
            bed.source.stream().map(RecordBatch::bytes).toList();

    private void assertWhole(RepairTestBed repaired) {
        assertThat(repaired.batches()).extracting(RecordBatch::bytes).isEqualTo(original);
        assertThat(repaired.logs.log.abortedTransactions(0, endOffset))
                .hasSize(ROUNDS)
                .isEqualTo(aborted);
    }

    private static void flip(RepairTestBed bed, int segment, long bit) throws IOException {
        bed.logs.simulatedDisk().flipBit(bed.segments().get(segment), bit);
        bed.scrub();
        assertThat(bed.logs.log.health().isDamaged())
                .as("bit %d is noticed", bit)
                .isTrue();
    }

    @Test
    void aFlippedBitInAnyByteIsMendedWithoutAnyPermission() throws IOException {
        bed.terms = STRICT;
        int bytes = bed.logs.simulatedDisk().content(bed.segments().get(1)).remaining();
        for (int at = 0; at < bytes; at++) {
            bed.fetchedBatches = 0;
            flip(bed, 1, Byte.SIZE * (long) at + 6);

            assertThat(bed.repair()).as("byte %d", at).isEqualTo(Next.SWAP);
            assertThat(bed.fetchedBatches).isBetween(1, 2);
            assertWhole(bed);
        }
    }

    @Test
    void theCallsToTheDiskDoNotGrowWithTheLog() throws IOException {
        assertThat(callsToRepair(20 * ROUNDS)).isLessThanOrEqualTo(callsToRepair(2 * ROUNDS) + 10);
    }

    private static long callsToRepair(int rounds) throws IOException {
        RepairTestBed bed = new RepairTestBed(1).fill(rounds);
        flip(bed, bed.segments().size() / 2, RECORD_BIT);
        long before = bed.logs.simulatedDisk().operations();
        assertThat(bed.repair()).isEqualTo(Next.SWAP);
        return bed.logs.simulatedDisk().operations() - before;
    }

    @Test
    void lostSegmentsComeBackOneByOneWithTheirAbortedTransactions() throws IOException {
        List<Path> segments = bed.segments();
        for (Path lost : segments.subList(2, 6)) {
            bed.logs.disk.delete(lost);
        }
        bed.logs.restart().log.health().noteDamage(baseOffsetOf(segments.get(2)), baseOffsetOf(segments.get(6)));

        assertThat(bed.repair()).isEqualTo(Next.SWAP);

        assertThat(bed.segments()).isEqualTo(segments);
        assertWhole(bed);
        bed.logs.restart();
        assertWhole(bed);
    }

    private static long baseOffsetOf(Path segment) {
        return SegmentFileName.parse(segment.getFileName().toString())
                .orElseThrow()
                .baseOffset();
    }

    @Test
    void aPowerFailureAtAnyStepLeavesTheOldSegmentOrTheNewOne() throws IOException {
        boolean hasCrashed = true;
        for (int step = 1; hasCrashed; step++) {
            RepairTestBed crashing = new RepairTestBed(step).fill(ROUNDS);
            flip(crashing, 2, RECORD_BIT);
            SimulatedDisk disk = crashing.logs.simulatedDisk();
            disk.crashIn(disk.operations() + step);
            hasCrashed = catchThrowable(crashing::repair) != null;
            assertThat(disk.isDead()).isEqualTo(hasCrashed);

            crashing.logs.disk = disk.afterPowerLoss();
            crashing.logs.open(0, endOffset, false);
            crashing.scrub();
            assertThat(hasCrashed || !crashing.logs.log.health().isDamaged()).isTrue();
            assertThat(crashing.repair()).isEqualTo(Next.SWAP);
            assertWhole(crashing);
        }
    }

    @Test
    void aTombstoneWithAnotherDeleteHorizonNeedsNoPermission() throws IOException {
        LongFunction<ByteBuffer> tombstone = horizonMs -> new BatchBuilder()
                .leaderEpoch(0)
                .deleteHorizonMs(horizonMs)
                .append(1_000, new byte[10], null)
                .build();
        RepairTestBed compacted = new RepairTestBed(1);
        compacted.logs.stage(tombstone.apply(5_000), AppendOrigin.REPLICATION);
        compacted.fill(1).terms = STRICT;
        compacted.source.set(0, RecordBatch.at(tombstone.apply(6_000), 0));
        flip(compacted, 0, RECORD_BIT);

        assertThat(compacted.repair()).isEqualTo(Next.SWAP);
        assertThat(compacted.batches().getFirst().deleteHorizonMs()).hasValue(6_000);
    }

    @Test
    void aSourceThatLacksTheBatchIsRefused() throws IOException {
        flip(bed, 0, RECORD_BIT);
        bed.source = bed.source.subList(1, bed.source.size());

        assertThat(bed.repair()).isEqualTo(Next.MISFIT);
        assertThat(bed.logs.disk.list(bed.logs.folder)).noneMatch(name -> name.endsWith(".cleaned"));
    }

    @Test
    void aBatchOfAnotherEpochIsRefused() throws IOException {
        flip(bed, 0, RECORD_BIT);
        bed.source.getFirst().stampLeaderEpoch(1);

        assertThat(bed.repair()).isEqualTo(Next.MISFIT);
    }

    /** Damages the first batch of an aborted transaction, and lets a start read all later state without it. */
    private void hideFirstBatch(RepairTestBed bed) throws IOException {
        flip(bed, 0, RECORD_BIT);
        for (String name : bed.logs.disk.list(bed.logs.folder)) {
            if (name.endsWith(".snapshot") || name.endsWith("index")) {
                bed.logs.disk.delete(bed.logs.folder.resolve(name));
            }
        }
        bed.logs.open(0, endOffset, false);
        bed.scrub();
    }

    @Test
    void laterSegmentsGetTheTransactionsThatTheDamageHasHidden() throws IOException {
        hideFirstBatch(bed);
        assertThat(bed.logs.log.abortedTransactions(0, endOffset)).isNotEqualTo(aborted);

        assertThat(bed.repair()).isEqualTo(Next.SWAP);

        assertWhole(bed);
        assertThat(bed.fetchedBatches).isOne();
        assertThat(bed.logs.disk.list(bed.logs.folder)).noneMatch(name -> name.startsWith("rebuild-"));
    }

    @Test
    void aRebuildGoesOnAfterAPowerFailureAtAnyStep() throws IOException {
        boolean hasCrashed = true;
        for (int operation = 1; hasCrashed; operation += 3) {
            RepairTestBed crashing = new RepairTestBed(1).fill(ROUNDS);
            hideFirstBatch(crashing);
            List<OffsetRange> ledger = crashing.logs.log.health().damage();
            SimulatedDisk disk = crashing.logs.simulatedDisk();
            disk.crashIn(disk.operations() + operation);
            try {
                crashing.repair();
                hasCrashed = false;
            } catch (SimulatedCrash crash) {
                ledger = crashing.logs.log.health().damage();
            }
            crashing.logs.disk = disk.afterPowerLoss();
            crashing.logs.open(0, endOffset, false);
            ledger.forEach(range -> crashing.logs.log.health().noteDamage(range.fromOffset(), range.toOffset()));

            assertThat(crashing.repair()).as("operation %d", operation).isEqualTo(Next.SWAP);
            assertWhole(crashing);
        }
    }

    @Test
    void aRebuildCorrectsTheEpochsThatItsBatchesContradict() {
        bed.logs.log.epochs().assign(5, 7);
        bed.logs.log.rebuilds().fetchAll();

        assertThat(bed.repair()).isEqualTo(Next.SWAP);

        assertWhole(bed);
        assertThat(bed.logs.log.epochs().at(7)).hasValue(0);
        assertThat(bed.logs.log.epochs().at(endOffset - 1)).hasValue(0);
    }
}
