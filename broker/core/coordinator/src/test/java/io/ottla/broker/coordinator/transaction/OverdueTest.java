package io.ottla.broker.coordinator.transaction;

import static io.ottla.broker.coordinator.transaction.CoordinatorRun.NEW;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.OLD;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.P0;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.TIMEOUT_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import io.ottla.wire.api.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that transactions are aborted when their timeout has passed, and not before.
 *
 * <p>Each {@link CoordinatorRun} is created with the cluster's {@code transaction.version}. {@code OLD} clients keep
 * their producer epoch after a transaction. {@code NEW} clients get another epoch (KIP-890).
 */
class OverdueTest {
    private static final int CHECK_INTERVAL_MS = CoordinatorRun.SETTINGS.overdueCheckIntervalMs();

    /** Each row has the level of {@code transaction.version} of the cluster, and that of the client. */
    @ParameterizedTest
    @CsvSource({"0, 0", "1, 0", "2, 0", "2, 2"})
    void anOverdueTransactionIsAbortedAndItsProducerFenced(int version, short clientVersion) {
        CoordinatorRun run = new CoordinatorRun(version);
        ProducerIdAndEpoch producer = run.ongoing(clientVersion);

        run.advance(TIMEOUT_MS);
        assertThat(run.state()).isEqualTo(TransactionState.ONGOING);
        run.advance(CHECK_INTERVAL_MS);

        assertThat(run.state()).isEqualTo(TransactionState.PREPARE_ABORT);
        assertThat(run.markers().commit()).isFalse();
        assertThat(run.markers().producer())
                .isEqualTo(new ProducerIdAndEpoch(producer.id(), (short) (producer.epoch() + 1)));
        run.writeAllMarkers();
        assertThat(run.state()).isEqualTo(TransactionState.COMPLETE_ABORT);
        assertThat(run.add(producer, clientVersion, P0)).isEqualTo(ErrorCode.PRODUCER_FENCED);
        assertThat(run.end(producer, true, OLD)).isEqualTo(ErrorCode.PRODUCER_FENCED);
    }

    @Test
    void aCommitAfterTheTimeoutIsFenced() {
        CoordinatorRun run = new CoordinatorRun(2);
        ProducerIdAndEpoch producer = run.ongoing(NEW);
        run.advance(TIMEOUT_MS + CHECK_INTERVAL_MS);
        run.writeAllMarkers();
        assertThat(run.end(producer, true, NEW)).isEqualTo(ErrorCode.PRODUCER_FENCED);
    }

    @Test
    void settingTheClockBackDelaysTheAbortByAtMostTheTimeout() {
        CoordinatorRun run = new CoordinatorRun(2);
        run.ongoing(NEW);
        run.advance(TIMEOUT_MS / 2);
        run.setClock(-3_600_000);
        run.advance(TIMEOUT_MS / 2);
        assertThat(run.state()).isEqualTo(TransactionState.ONGOING);

        run.advance(TIMEOUT_MS / 2 + 2L * CHECK_INTERVAL_MS);

        assertThat(run.state()).isEqualTo(TransactionState.PREPARE_ABORT);
    }

    @Test
    void correctingTheClockDoesNotAbortEarly() {
        CoordinatorRun run = new CoordinatorRun(2);
        run.ongoing(NEW);
        run.setClock(-3_600_000);
        run.advance(CHECK_INTERVAL_MS);
        run.setClock(3_600_000);
        run.advance(CHECK_INTERVAL_MS);
        assertThat(run.state()).isEqualTo(TransactionState.ONGOING);
    }

    /** Kafka reserves an unlimited timeout for transactions whose outcome an external coordinator decides. */
    @Test
    void aTransactionWithUnlimitedTimeoutIsNotAborted() {
        CoordinatorRun run = new CoordinatorRun(2);
        ProducerIdAndEpoch producer = run.initialised();
        run.setTimeout(Integer.MAX_VALUE);
        run.add(producer, NEW, P0);

        run.advance(Integer.MAX_VALUE + 2L * CHECK_INTERVAL_MS);

        assertThat(run.state()).isEqualTo(TransactionState.ONGOING);
    }

    @Test
    void theTimeoutStartsAnewWithEachTransaction() {
        CoordinatorRun run = new CoordinatorRun(2);
        ProducerIdAndEpoch producer = run.ongoing(OLD);
        run.advance(TIMEOUT_MS - 1);
        run.endWholly(producer, true, OLD);
        run.add(producer, OLD, P0);

        run.advance(TIMEOUT_MS - 1);

        assertThat(run.state()).isEqualTo(TransactionState.ONGOING);
    }

    @Test
    void aCompletedTransactionIsNotAborted() {
        CoordinatorRun run = new CoordinatorRun(2);
        ProducerIdAndEpoch producer = run.ongoing(OLD);
        run.endWholly(producer, true, OLD);
        int before = run.logLength();

        run.advance(10L * TIMEOUT_MS);

        assertThat(run.logLength()).isEqualTo(before);
    }

    @Test
    void theTimeoutIncludesTheTimeBeforeARestart() {
        CoordinatorRun run = new CoordinatorRun(2);
        run.ongoing(NEW);
        run.advance(TIMEOUT_MS - 1);
        run.restart();
        run.advance(1 + CHECK_INTERVAL_MS);
        assertThat(run.state()).isEqualTo(TransactionState.PREPARE_ABORT);
    }

    @Test
    void anAbortInTheLastEpochFetchesANewProducerId() {
        CoordinatorRun run = new CoordinatorRun(2);
        run.initialised();
        run.setEpoch(Short.MAX_VALUE - 1);
        ProducerIdAndEpoch last = run.transaction().producer();
        run.add(last, NEW, P0);
        run.advance(TIMEOUT_MS + CHECK_INTERVAL_MS);
        assertThat(run.effects)
                .isNotEmpty()
                .containsOnly(new TransactionEffect.FetchProducerId(CoordinatorRun.ID, last));

        run.ask(new TransactionCommand.AbortWith(CoordinatorRun.ID, last, 5_000));

        run.writeAllMarkers();
        assertThat(run.state()).isEqualTo(TransactionState.COMPLETE_ABORT);
        assertThat(run.transaction().producer()).isEqualTo(new ProducerIdAndEpoch(5_000, (short) 0));
        assertThat(run.end(last, true, NEW)).isEqualTo(ErrorCode.PRODUCER_FENCED);
    }

    @Test
    void aFetchedProducerIdIsIgnoredByTheNextTransaction() {
        CoordinatorRun run = new CoordinatorRun(2);
        run.initialised();
        run.setEpoch(Short.MAX_VALUE - 1);
        ProducerIdAndEpoch last = run.transaction().producer();
        run.add(last, NEW, P0);
        run.advance(TIMEOUT_MS + CHECK_INTERVAL_MS);
        run.endWholly(last, true, NEW);
        ProducerIdAndEpoch next = run.transaction().producer();
        run.add(next, NEW, P0);

        run.ask(new TransactionCommand.AbortWith(CoordinatorRun.ID, last, 5_000));

        assertThat(run.state()).isEqualTo(TransactionState.ONGOING);
        assertThat(run.transaction().producer()).isEqualTo(next);
    }
}
