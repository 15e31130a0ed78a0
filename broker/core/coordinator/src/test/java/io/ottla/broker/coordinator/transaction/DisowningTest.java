package io.ottla.broker.coordinator.transaction;

import static io.ottla.broker.coordinator.transaction.CoordinatorRun.ID;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.NEW;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.OLD;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.P0;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.P1;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import io.ottla.wire.api.ErrorCode;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A coordinator lets a leader end a transaction only when the producer can no longer commit it. */
class DisowningTest {

    private static final Object OVER = new TransactionAnswer.Ended(ProducerIdAndEpoch.NONE);

    private CoordinatorRun run = new CoordinatorRun(2);

    private Object disown(ProducerIdAndEpoch producer) {
        return run.ask(new TransactionCommand.Disown(ID, producer, P0));
    }

    @Test
    void aTransactionWithThePartitionIsKeptUntilItsMarkersAreWritten() {
        ProducerIdAndEpoch producer = run.ongoing(NEW);
        assertThat(disown(producer)).isEqualTo(ErrorCode.CONCURRENT_TRANSACTIONS);
        run.end(producer, true, NEW);
        assertThat(disown(producer)).isEqualTo(ErrorCode.CONCURRENT_TRANSACTIONS);
        run.writeAllMarkers();
        assertThat(disown(producer)).isEqualTo(OVER);
    }

    @Test
    void aCommitInOtherPartitionsIsNotTurnedIntoAnAbort() {
        ProducerIdAndEpoch producer = run.initialised();
        run.add(producer, OLD, P1);
        run.end(producer, true, OLD);
        assertThat(disown(producer)).isEqualTo(ErrorCode.CONCURRENT_TRANSACTIONS);
        assertThat(run.state()).isEqualTo(TransactionState.PREPARE_COMMIT);
    }

    @Test
    void aTwoPhaseCommitIsLeftToItsOwnCoordinator() {
        ProducerIdAndEpoch producer = run.initialised();
        run.setTimeout(Integer.MAX_VALUE);
        run.add(producer, NEW, P1);
        assertThat(disown(producer)).isEqualTo(ErrorCode.CONCURRENT_TRANSACTIONS);
        assertThat(run.state()).isEqualTo(TransactionState.ONGOING);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void aLostEpochIsNotGivenOutAgain(int clusterVersion) {
        run = new CoordinatorRun(clusterVersion);
        ProducerIdAndEpoch writer = new ProducerIdAndEpoch(run.initialised().id(), (short) 5);
        assertThat(disown(writer)).isEqualTo(OVER);
        run.restart();
        assertThat(run.add(writer, OLD, P1)).isEqualTo(ErrorCode.PRODUCER_FENCED);
        assertThat(run.initialised().epoch()).isGreaterThan((short) 6);
    }

    @Test
    void aLaterProducerIsNotFenced() {
        ProducerIdAndEpoch writer = run.initialised();
        ProducerIdAndEpoch later = run.initialised();
        run.add(later, NEW, P1);
        assertThat(disown(writer)).isEqualTo(OVER);
        assertThat(run.state()).isEqualTo(TransactionState.ONGOING);
    }

    @Test
    void aProducerInItsLastEpochIsFencedAndStillFoundUnderItsOldId() {
        run.initialised();
        run.setEpoch(Short.MAX_VALUE - 1);
        ProducerIdAndEpoch writer = run.transaction().producer();
        assertThat(disown(writer)).isEqualTo(OVER);
        assertThat(run.add(writer, NEW, P1)).isEqualTo(ErrorCode.PRODUCER_FENCED);
        assertThat(run.initialised().id()).isNotEqualTo(writer.id());

        var found = (TransactionAnswer.ProducersFound)
                run.ask(new TransactionCommand.FindProducers(Set.of(writer.id(), 7L)));
        assertThat(found.byProducerId()).containsOnlyKeys(writer.id());
    }
}
