package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.log.OffsetRange;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction for which no marker will come is ended by the partition's leader. All others are left alone. */
@Tag("full")
@Guarantee("orphaned-transactions")
class OrphanedTransactionTest {

    /** Six rounds, which last a minute by default. */
    private static final int STATED_MS = 6_000;

    private ScriptedTransactions script;

    @AfterEach
    void close() {
        script.close();
    }

    private void begin(int version) {
        script = new ScriptedTransactions(version);
    }

    private void awaitEnd(PartitionId id) {
        script.awaitLeader(script.states);
        script.awaitLeader(id);
        script.cluster.runUntil("the transaction has ended", STATED_MS, () -> !script.isOpen(id));
    }

    /** Writes to a partition, and lets the coordinator lose its record of that. */
    private void orphan(PartitionId id) {
        long before = script.log(script.states).logEndOffset();
        assertThat(script.write(id)).isEqualTo(ErrorCode.NONE);
        script.failPower(script.states, before);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anOrphanIsAbortedAndItsProducerCannotCommitTheRest(int version) {
        begin(version);
        orphan(script.debits);
        awaitEnd(script.debits);

        assertThat(script.committed(script.debits)).isEmpty();
        assertThat(script.write(script.credits)).isEqualTo(ErrorCode.INVALID_PRODUCER_EPOCH);
        assertThat(script.commit()).isNotEqualTo(ErrorCode.NONE);
        script.startProducer();
        script.write(script.debits);
        assertThat(script.commit()).isEqualTo(ErrorCode.NONE);
        assertThat(script.committed(script.debits)).containsExactly(2L);
    }

    @Test
    void aTransactionStaysOpenWhileALostSegmentMayHaveItsMarker() {
        begin(2);
        orphan(script.debits);
        script.awaitLeader(script.states);
        script.awaitLeader(script.debits);
        OffsetRange gap = new OffsetRange(1, 2);
        script.log(script.debits).health().doubt(List.of(gap));

        script.cluster.run(STATED_MS);
        assertThat(script.log(script.debits).producers().inTransaction()).hasSize(1);

        script.log(script.debits).health().endDoubt(gap);
        awaitEnd(script.debits);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void thePartThatTheCoordinatorKnowsIsAbortedToo(int version) {
        begin(version);
        script.write(script.credits);
        orphan(script.debits);
        awaitEnd(script.debits);

        assertThat(script.commit()).isNotEqualTo(ErrorCode.NONE);
        assertThat(script.committed(script.debits)).isEmpty();
        assertThat(script.committed(script.credits)).isEmpty();
    }

    /** The lines of the console on the leader of "debits", for a viewer of one topic. */
    private List<String> console(PartitionId visible) {
        return script.awaitLeader(script.debits).conditions(Set.of(visible.topic()), false);
    }

    @Test
    void theConsoleNamesAnAbortToViewersOfItsTopic() {
        begin(2);
        orphan(script.debits);
        script.cluster.runUntil(
                "the console has a line",
                10 * STATED_MS,
                () -> !console(script.debits).isEmpty());

        assertThat(console(script.debits)).singleElement().asString().contains("in debits-0 was aborted");
        assertThat(console(script.credits)).isEmpty();
    }

    @Test
    void theConsoleAndAGaugeShowAHangingTransactionUntilItsCoordinatorReturns() {
        script = new ScriptedTransactions(2, 5 * STATED_MS);
        script.write(script.debits);
        SimulatedProcess leader = script.awaitLeader(script.debits);
        script.cluster.host(1).kill();
        script.cluster.host(3).kill();
        script.cluster.runUntil("the transaction hangs", 10 * STATED_MS, () -> leader.shows("transactions_hanging"));

        assertThat(console(script.debits)).singleElement().asString().contains("hangs in debits-0");
        assertThat(console(script.credits)).isEmpty();

        script.cluster.hosts().forEach(SimulatedHost::start);
        script.cluster.runUntil(
                "the line is gone", 10 * STATED_MS, () -> console(script.debits).isEmpty());
    }

    @Test
    void offsetsOfAProducerThatNoCoordinatorKnowsAreDropped() {
        begin(2);
        assertThat(script.writeOffset()).isEqualTo(ErrorCode.NONE);
        script.failPower(script.states, 0);
        awaitEnd(script.offsets);

        assertThat(script.committed(script.offsets)).isEmpty();
    }

    @Test
    void aLostCommitMarkerIsWrittenAgainAfterLaterTransactions() {
        begin(2);
        script.write(script.debits);
        script.commit();
        script.write(script.credits);
        script.commit();
        script.failPower(script.debits, 1);
        awaitEnd(script.debits);

        assertThat(script.committed(script.debits)).containsExactly(0L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLaterTransactionWaitsUntilALostMarkerIsBack(boolean commitsFirst) {
        begin(2);
        script.write(script.debits);
        script.end(commitsFirst);
        script.failPower(script.debits, 1);

        assertThat(script.write(script.debits)).isEqualTo(ErrorCode.NONE);
        assertThat(script.end(!commitsFirst)).isEqualTo(ErrorCode.NONE);
        assertThat(script.committed(script.debits)).containsExactly(commitsFirst ? 0L : 2L);
    }

    @Test
    void theWaitingBatchIsWrittenAlthoughItsProducerHasSkippedEpochs() {
        begin(2);
        script.write(script.debits);
        script.commit();
        script.failPower(script.debits, 1);
        script.startProducer();
        script.writeOffset();

        assertThat(script.write(script.debits)).isEqualTo(ErrorCode.NONE);
        assertThat(script.commit()).isEqualTo(ErrorCode.NONE);
        assertThat(script.committed(script.debits)).containsExactly(0L, 2L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theMarkerOfALaterTransactionWaitsToo(boolean commitsFirst) {
        begin(2);
        for (boolean isFirst : List.of(true, false)) {
            script.write(script.debits);
            script.writeOffset();
            if (isFirst) {
                script.end(commitsFirst);
            }
        }
        script.cluster.hosts().forEach(SimulatedHost::losePower);
        script.cluster.excuses().allow(Excuse.LAST_COPY_DAMAGED);
        new LostEnds(script.cluster).cut(script.offsets, 1);
        script.failPower(script.debits, 1);
        assertThat(script.end(!commitsFirst)).isEqualTo(ErrorCode.NONE);
        awaitEnd(script.debits);
        awaitEnd(script.offsets);

        assertThat(script.committed(script.debits)).hasSize(commitsFirst ? 1 : 0);
        assertThat(script.committed(script.offsets)).hasSize(commitsFirst ? 1 : 0);
    }

    @Test
    void anOrphanIsCommittedIfItsProducerHasCommittedTheRest() {
        begin(2);
        script.write(script.credits);
        orphan(script.debits);
        assertThat(script.commit()).isEqualTo(ErrorCode.NONE);
        awaitEnd(script.debits);

        assertThat(script.committed(script.debits)).containsExactly(0L);
    }

    @Test
    void theCommitOfAnEpochThatWasGivenOutAgainDoesNotCount() {
        begin(2);
        long before = script.log(script.states).logEndOffset();
        script.startProducer();
        script.write(script.debits);
        script.failPower(script.states, before);
        script.startProducer();
        script.write(script.credits);
        assertThat(script.commit()).isEqualTo(ErrorCode.NONE);
        awaitEnd(script.debits);

        assertThat(script.committed(script.debits)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aLongTransactionCommitsAlthoughItsCoordinatorWasGone(int version) {
        begin(version);
        script.write(script.debits);
        script.cluster.run(STATED_MS);
        script.cluster.host(1).kill();
        script.cluster.host(3).kill();
        script.cluster.run(2 * STATED_MS);
        assertThat(script.log(script.debits).logEndOffset()).isEqualTo(1);
        script.cluster.hosts().forEach(SimulatedHost::start);

        assertThat(script.commit()).isEqualTo(ErrorCode.NONE);
        assertThat(script.committed(script.debits)).containsExactly(0L);
    }

    @Test
    void aMarkerThatCannotBeWrittenYetIsAwaited() {
        begin(1);
        script.cluster.operator().reassign(script.states, List.of(1, 3));
        script.write(script.debits);
        script.cluster.network().cut(1, 2);
        assertThat(script.commit()).isEqualTo(ErrorCode.NONE);
        script.cluster.run(2 * STATED_MS);
        script.cluster.network().mend();
        script.cluster.runUntil("the marker is there", 10 * STATED_MS, () -> !script.isOpen(script.debits));

        assertThat(script.committed(script.debits)).containsExactly(0L);
    }
}
