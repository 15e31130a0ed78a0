package io.ottla.storage.producer;

import static io.ottla.storage.producer.ProducerTestBed.assertAccepted;
import static io.ottla.storage.producer.ProducerTestBed.assertRejected;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.budget.Sender;
import io.ottla.storage.budget.StateBudget;
import io.ottla.wire.api.ErrorCode;
import org.junit.jupiter.api.Test;

/** The producers of a partition count against the node's budget. */
class ProducerBudgetTest {
    private static final long NEW_PRODUCER = 1_000_000;
    private static final ProducerSettings VERIFYING = new ProducerSettings(60_000, true);

    private final StateBudget budget = new StateBudget(1 << 18, kind -> {});
    private final ProducerTestBed bed = counted();

    private ProducerTestBed counted() {
        ProducerTestBed partition = new ProducerTestBed();
        partition.table.countIn(budget);
        return partition;
    }

    private void fill() {
        bed.table.room().noteTime(bed.nowMs);
        for (long producerId = 0; producerId < NEW_PRODUCER; producerId++) {
            var records = bed.records(producerId, 0, 0, 1, false);
            if (bed.table.decide(records, AppendOrigin.CLIENT) instanceof AppendVerdict.Rejected) {
                return;
            }
            bed.table.append(records);
        }
    }

    @Test
    void newProducersAreRefusedAndKnownOnesGoOn() {
        fill();

        assertRejected(bed.append(NEW_PRODUCER, 0, 0, 1), ErrorCode.POLICY_VIOLATION);
        assertThat(bed.table.verify(new VerificationRequest(NEW_PRODUCER, (short) 0, 0, true), bed.nowMs))
                .isInstanceOf(Verification.Refused.class);
        assertAccepted(bed.append(1, 0, 1, 1));
        assertAccepted(bed.append(2, 1, 0, 1));
    }

    private boolean admits(long producerId) {
        bed.table.room().chargeTo(() -> Sender.ofUser("User:shop"), bed.nowMs);
        var records = bed.records(producerId, 0, 0, 1, false);
        boolean isAdmitted = bed.table.decide(records, AppendOrigin.CLIENT) instanceof AppendVerdict.Accepted;
        if (isAdmitted) {
            bed.table.append(records);
        }
        return isAdmitted;
    }

    /** Returns the number of admitted producers. */
    private long leak(long firstId, int count, long everyMs) {
        long admitted = 0;
        for (long producerId = firstId; producerId < firstId + count; producerId++) {
            bed.nowMs += everyMs;
            admitted += admits(producerId) ? 1 : 0;
        }
        return admitted;
    }

    @Test
    void aLeakStaysRefusedAndItsCorrectionIsServedAfterAPause() {
        leak(0, 10_000, 1);
        assertThat(leak(10_000, 1_000, 500)).isZero();

        // The tries of one producer do not prolong the pause.
        assertThat(admits(NEW_PRODUCER)).isFalse();
        bed.nowMs += 500;
        assertThat(admits(NEW_PRODUCER)).isFalse();
        bed.nowMs += 500;

        assertThat(admits(NEW_PRODUCER)).isTrue();
        assertThat(bed.table.verify(new VerificationRequest(NEW_PRODUCER + 1, (short) 0, 0, true), bed.nowMs))
                .isInstanceOf(Verification.Needed.class);
        assertThat(bed.append(0, 0, 0, 1)).isInstanceOf(AppendVerdict.Duplicate.class);
    }

    @Test
    void aLeakThatWaitsBetweenItsProducersLeavesRoomForItsCorrection() {
        leak(0, 10_000, 1);

        assertThat(leak(10_000, 10_000, 5_000)).isLessThan(200);

        bed.nowMs += 60_000;
        assertThat(admits(NEW_PRODUCER)).isTrue();
    }

    @Test
    void anotherPartitionStillTakesNewProducers() {
        fill();

        assertAccepted(counted().append(NEW_PRODUCER, 0, 0, 1));
    }

    @Test
    void aFollowerKeepsAllThatItsLeaderHasAdmitted() {
        fill();

        assertAccepted(bed.table.decide(bed.records(NEW_PRODUCER, 0, 0, 1, false), AppendOrigin.REPLICATION));
    }

    @Test
    void markersOfUnknownProducersAreKeptOnlyWithinTheBudget() {
        bed.table.configure(VERIFYING);
        for (long producerId = 0; producerId < 10_000; producerId++) {
            bed.table.append(new ProducerAppend.Marker(producerId, (short) 1, 0, false, producerId, bed.nowMs));
        }

        assertRejected(bed.append(0, 0, 0, 1), ErrorCode.INVALID_PRODUCER_EPOCH);
        assertThat(budget.usedBytes()).isBetween(budget.limitBytes() / 2, budget.limitBytes());
    }

    @Test
    void expiredProducersAndClosedPartitionsMakeRoom() {
        fill();
        bed.table.removeExpired(bed.nowMs + 60_000);
        assertThat(budget.usedBytes()).isZero();

        fill();
        bed.table.endCounting();
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void aReplayDropsExpiredProducersOnItsWay() {
        ProducerTestBed replayed = new ProducerTestBed();
        assertAccepted(replayed.appendInTransaction(NEW_PRODUCER, 0, 0, 1));
        long endMs = replayed.nowMs + 200_000 * 100L;
        for (long producerId = 0; producerId < 200_000; producerId++) {
            replayed.nowMs += 100;
            replayed.append(producerId, 0, 0, 1);
            replayed.table.thinOut(endMs);
        }

        assertThat(replayed.table.producerCount()).isLessThan(2_000);
        assertThat(replayed.table.producer(199_500)).isPresent();
        assertThat(replayed.table.producer(NEW_PRODUCER)).isPresent();
    }

    @Test
    void aMarkerFencesItsProducerIfNoCoordinatorIsAsked() {
        fill();
        bed.table.append(new ProducerAppend.Marker(NEW_PRODUCER, (short) 1, 0, false, bed.nextOffset(), bed.nowMs));
        bed.table.thinOut(bed.nowMs);

        assertRejected(bed.appendInTransaction(NEW_PRODUCER, 0, 0, 1), ErrorCode.INVALID_PRODUCER_EPOCH);
    }

    /** A producer that copies old records looks expired at once. */
    @Test
    void aReplayKeepsTheLatestBatchesWhateverTheirTimestampsAre() {
        ProducerTestBed replayed = new ProducerTestBed();
        for (long producerId = 0; producerId < 20_000; producerId++) {
            replayed.append(producerId, 0, 0, 1);
            replayed.table.thinOut(replayed.nowMs + 60_000);

            assertThat(replayed.append(producerId, 0, 0, 1)).isInstanceOf(AppendVerdict.Duplicate.class);
        }
    }

    @Test
    void aReplayKeepsTheEpochsOfProducersThatHaveWritten() {
        ProducerTestBed replayed = new ProducerTestBed();
        assertAccepted(replayed.appendInTransaction(NEW_PRODUCER, 0, 0, 1));
        replayed.end(NEW_PRODUCER, 1, true);
        replayed.table.configure(VERIFYING);
        for (long producerId = 0; producerId < 20_000; producerId++) {
            replayed.end(producerId, 1, false);
            replayed.table.thinOut(replayed.nowMs);
        }

        assertRejected(replayed.append(NEW_PRODUCER, 0, 0, 1), ErrorCode.INVALID_PRODUCER_EPOCH);
        assertThat(replayed.table.producerCount()).isLessThan(2_000);
    }
}
