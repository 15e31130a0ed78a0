package io.ottla.broker.coordinator.transaction;

import static io.ottla.broker.coordinator.transaction.CoordinatorRun.NEW;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.P0;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.P1;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The record format allows two states that Kafka has only in passing. A transactional id with one stays usable. */
class PassingStatesTest {

    private final CoordinatorRun run = new CoordinatorRun(2);

    private void restartIn(TransactionState state) {
        Transaction now = run.transaction();
        Transaction stored = new Transaction(
                now.transactionalId(),
                now.producer(),
                now.previous(),
                now.nextProducerId(),
                now.timeoutMs(),
                state,
                now.partitions(),
                now.startedMs(),
                now.updatedMs(),
                now.clientVersion());
        run.carryOut(CoordinatorDecision.reply(
                List.of(new TransactionEvent.Changed(stored, NEW)), new TransactionAnswer.PartitionsAdded()));
        run.restart();
    }

    @Test
    void aDeadIdGetsANewProducer() {
        ProducerIdAndEpoch dead = run.initialised();
        restartIn(TransactionState.DEAD);

        assertThat(run.initialised().id()).isNotEqualTo(dead.id());
    }

    @Test
    void aTransactionThatWasBeingFencedIsAborted() {
        ProducerIdAndEpoch fenced = run.ongoing(NEW);
        restartIn(TransactionState.PREPARE_EPOCH_FENCE);

        assertThat(run.init()).isEqualTo(ErrorCode.CONCURRENT_TRANSACTIONS);
        assertThat(run.markers().partitions()).containsExactly(P0, P1);
        run.writeAllMarkers();
        assertThat(run.state()).isEqualTo(TransactionState.COMPLETE_ABORT);
        assertThat(run.initialised().epoch()).isGreaterThan(fenced.epoch());
    }
}
