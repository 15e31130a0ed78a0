package io.ottla.broker.coordinator.transaction;

import static io.ottla.broker.coordinator.transaction.CoordinatorRun.ID;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.ID_EXPIRATION_MS;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.OLD;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.P0;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import io.ottla.wire.api.ErrorCode;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the removal of transactional ids that are no longer used.
 *
 * <p>A {@link CoordinatorRun} runs the coordinator with {@code transaction.version} 2, and gives out producer ids from
 * 4,000 on. {@code OLD} clients keep their producer epoch after a transaction, as all did before KIP-890.
 */
@Tag("full")
class IdExpiryTest {
    private static final int CHECK_INTERVAL_MS = CoordinatorRun.SETTINGS.expiryCheckIntervalMs();

    private final CoordinatorRun run = new CoordinatorRun(2);

    @Test
    void unusedIdsAreRemovedFromStateAndLog() {
        ProducerIdAndEpoch producer = run.initialised();
        run.advance(ID_EXPIRATION_MS - 1L);
        assertThat(run.machine.book().find(ID)).isPresent();

        run.advance(CHECK_INTERVAL_MS);

        assertThat(run.machine.book().find(ID)).isEmpty();
        assertThat(run.add(producer, OLD, P0)).isEqualTo(ErrorCode.INVALID_PRODUCER_ID_MAPPING);
        assertThat(run.replayed().book().all()).isEmpty();
    }

    @Test
    void anExpiredIdStartsWithANewProducerId() {
        run.initialised();
        run.advance(ID_EXPIRATION_MS + (long) CHECK_INTERVAL_MS);
        assertThat(run.initialised()).isEqualTo(new ProducerIdAndEpoch(4_001, (short) 0));
    }

    @Test
    void usingAnIdKeepsItFromExpiring() {
        run.initialised();
        run.advance(ID_EXPIRATION_MS / 2);
        run.initialised();
        run.advance(ID_EXPIRATION_MS / 2 + CHECK_INTERVAL_MS);
        assertThat(run.machine.book().find(ID)).isPresent();
    }

    @Test
    void anIdDoesNotExpireDuringCompletion() {
        run.end(run.ongoing(OLD), true, OLD);
        run.advance(2L * ID_EXPIRATION_MS);
        assertThat(run.state()).isEqualTo(TransactionState.PREPARE_COMMIT);
    }

    @ParameterizedTest
    @ValueSource(ints = {600, 6_000})
    void aStepLooksAtFewIdsHoweverManyStay(int ids) {
        for (int i = 0; i < ids; i++) {
            run.ask(new TransactionCommand.InitialiseProducer(
                    "id " + (10_000 + i), 1_000, Optional.empty(), OptionalLong.empty()));
        }

        assertThat(run.machine.due(new TransactionTimer.Expiry(""), 0).timers())
                .containsExactly(new TimerCommand.Set(new TransactionTimer.Expiry("id 10500"), 0));
        assertThat(run.machine.book().unfinished()).isEmpty();
    }

    @Test
    void idsExpireEvenIfTheirRemovalTakesSeveralSteps() {
        // One step removes at most 500 ids.
        for (int i = 0; i < 1_200; i++) {
            run.ask(new TransactionCommand.InitialiseProducer(
                    "id " + i, 1_000, Optional.empty(), OptionalLong.empty()));
        }
        run.advance(ID_EXPIRATION_MS + (long) CHECK_INTERVAL_MS);
        assertThat(run.machine.book().all()).isEmpty();
    }
}
