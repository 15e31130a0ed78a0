package io.ottla.broker.coordinator.transaction;

import static io.ottla.broker.coordinator.transaction.CoordinatorRun.ID;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.NEW;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.OLD;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.P0;
import static io.ottla.broker.coordinator.transaction.CoordinatorRun.P1;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.transaction.TransactionEffect.WriteMarkers;
import io.ottla.broker.coordinator.transaction.state.ProducerIdAndEpoch;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a transaction gets its markers and is completed, after its producer has ended it.
 *
 * <p>A {@link CoordinatorRun} runs the coordinator. {@code ongoing} begins a transaction on the partitions {@code P0}
 * and {@code P1}. {@code end} ends the transaction: {@code true} commits, {@code false} aborts. {@code OLD} clients
 * keep their producer epoch after a transaction. {@code NEW} clients get another epoch (KIP-890). The coordinator
 * requests a refused marker again after 100 ms, and an unanswered one after 30 seconds.
 */
class CompletionTest {
    private final CoordinatorRun run = new CoordinatorRun(2);

    @Test
    void aTransactionIsCompleteWithItsLastMarker() {
        run.end(run.ongoing(OLD), true, OLD);
        WriteMarkers markers = run.markers();

        run.answer(markers, P1, ErrorCode.NONE);
        assertThat(run.state()).isEqualTo(TransactionState.PREPARE_COMMIT);

        run.answer(markers, P0, ErrorCode.NONE);
        assertThat(run.state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
        assertThat(run.isSet(new TransactionTimer.RepeatMarkers(ID))).isFalse();
    }

    @Test
    void aRepeatedAnswerCountsOnce() {
        run.end(run.ongoing(OLD), true, OLD);
        WriteMarkers markers = run.markers();
        run.answer(markers, P0, ErrorCode.NONE);
        run.answer(markers, P0, ErrorCode.NONE);
        assertThat(run.state()).isEqualTo(TransactionState.PREPARE_COMMIT);
    }

    @ParameterizedTest
    @EnumSource(
            value = ErrorCode.class,
            names = {
                "UNKNOWN_TOPIC_OR_PARTITION",
                "NOT_LEADER_OR_FOLLOWER",
                "NOT_ENOUGH_REPLICAS",
                "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
                "REQUEST_TIMED_OUT",
                "KAFKA_STORAGE_ERROR",
                "UNKNOWN_SERVER_ERROR",
                "TRANSACTION_COORDINATOR_FENCED"
            })
    void aRefusedMarkerIsRequestedAgain(ErrorCode error) {
        run.end(run.ongoing(OLD), true, OLD);
        WriteMarkers markers = run.markers();
        run.answer(markers, P0, ErrorCode.NONE);
        run.answer(markers, P1, error);
        assertThat(run.markers()).isSameAs(markers);

        run.advance(100);

        assertThat(run.markers().partitions()).containsExactly(P1);
        assertThat(run.markers().round()).isNotEqualTo(markers.round());
        run.writeAllMarkers();
        assertThat(run.state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    @ParameterizedTest
    @EnumSource(
            value = ErrorCode.class,
            names = {"INVALID_PRODUCER_EPOCH", "UNSUPPORTED_FOR_MESSAGE_FORMAT", "UNSUPPORTED_VERSION"})
    void aPartitionThatNeedsNoMarkerDoesNotDelayCompletion(ErrorCode error) {
        run.end(run.ongoing(OLD), false, OLD);
        run.answer(run.markers(), P0, error);
        run.answer(run.markers(), P1, ErrorCode.NONE);
        assertThat(run.state()).isEqualTo(TransactionState.COMPLETE_ABORT);
    }

    @Test
    void unansweredMarkersAreRequestedAgain() {
        run.end(run.ongoing(OLD), true, OLD);
        WriteMarkers markers = run.markers();

        run.advance(29_999);
        assertThat(run.markers()).isSameAs(markers);
        run.advance(1);

        assertThat(run.markers().partitions()).containsExactly(P0, P1);
        assertThat(run.markers()).isNotSameAs(markers);
    }

    /**
     * The clock is set back by an hour, but the timer still fires after its delay. The clock then shows a time before
     * the timer's deadline.
     */
    @Test
    void markersAreRequestedAgainAfterTheClockWasSetBack() {
        run.end(run.ongoing(OLD), true, OLD);
        WriteMarkers markers = run.markers();
        run.answer(markers, P1, ErrorCode.NOT_LEADER_OR_FOLLOWER);
        run.nowMs -= 3_600_000;

        run.carryOut(run.machine.due(new TransactionTimer.RepeatMarkers(ID), run.nowMs));

        assertThat(run.markers()).isNotSameAs(markers);
        assertThat(run.markers().partitions()).contains(P1);
    }

    @Test
    void onlyPartitionsThatRefusedAreAskedAgainSoon() {
        run.end(run.ongoing(OLD), true, OLD);
        WriteMarkers markers = run.markers();
        run.answer(markers, P0, ErrorCode.NOT_LEADER_OR_FOLLOWER);
        run.advance(100);
        assertThat(run.markers().partitions()).containsExactly(P0);
        run.answer(run.markers(), P0, ErrorCode.NOT_LEADER_OR_FOLLOWER);
        run.advance(29_899);
        assertThat(run.effects)
                .extracting(effect -> ((WriteMarkers) effect).partitions())
                .filteredOn(partitions -> partitions.contains(P1))
                .hasSize(1);

        run.advance(1);

        assertThat(run.markers().partitions()).contains(P1);
    }

    @Test
    void aSlowAnswerCountsAfterAnotherPartitionWasAskedAgain() {
        run.end(run.ongoing(OLD), true, OLD);
        WriteMarkers markers = run.markers();
        run.answer(markers, P0, ErrorCode.KAFKA_STORAGE_ERROR);
        run.advance(100);

        run.answer(markers, P1, ErrorCode.NONE);

        run.answer(run.markers(), P0, ErrorCode.NONE);
        assertThat(run.state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    @Test
    void aSlowAnswerCountsAfterItsPartitionWasAskedAgain() {
        run.end(run.ongoing(NEW), true, NEW);
        WriteMarkers markers = run.markers();
        run.advance(30_000);
        assertThat(run.markers()).isNotSameAs(markers);

        run.answer(markers, P0, ErrorCode.NONE);
        run.answer(markers, P1, ErrorCode.NONE);

        assertThat(run.state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    /**
     * The first request for markers gets no answer in time, so the coordinator sends a second one. A late marker would
     * end the producer's next transaction, which has the same epoch. So the coordinator waits for the answers to both
     * requests. It sends a third request only after another 60 seconds.
     */
    @Test
    void completionWaitsForAllMarkersOfClientsThatKeepTheirEpoch() {
        run.end(run.ongoing(OLD), true, OLD);
        WriteMarkers first = run.markers();
        run.advance(30_000);
        WriteMarkers second = run.markers();
        run.answer(first, P0, ErrorCode.NONE);
        run.answer(first, P1, ErrorCode.NONE);
        run.advance(59_999);
        assertThat(run.state()).isEqualTo(TransactionState.PREPARE_COMMIT);
        assertThat(run.markers()).isSameAs(second);

        run.answer(second, P0, ErrorCode.NONE);
        run.answer(second, P1, ErrorCode.NONE);

        assertThat(run.state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    /**
     * Both transactions have the same epoch. Only the number of the request ({@code round}) tells which one an answer
     * is about.
     */
    @Test
    void anAnswerAboutAnEarlierTransactionIsIgnored() {
        ProducerIdAndEpoch producer = run.ongoing(OLD);
        run.end(producer, true, OLD);
        WriteMarkers slow = run.markers();
        run.advance(30_000);
        run.writeAllMarkers();
        run.add(producer, OLD, P0);
        run.end(producer, false, OLD);

        run.answer(slow, P0, ErrorCode.NONE);

        assertThat(run.state()).isEqualTo(TransactionState.PREPARE_ABORT);
    }

    @ParameterizedTest
    @ValueSource(shorts = {OLD, NEW})
    void theNextCoordinatorCompletesTheTransaction(short clientVersion) {
        ProducerIdAndEpoch producer = run.ongoing(clientVersion);
        run.end(producer, true, clientVersion);
        run.answer(run.markers(), P0, ErrorCode.NONE);
        ProducerIdAndEpoch marked = run.markers().producer();

        run.restart();

        assertThat(run.state()).isEqualTo(TransactionState.PREPARE_COMMIT);
        assertThat(run.markers().partitions()).containsExactly(P0, P1);
        assertThat(run.markers().producer()).isEqualTo(marked);
        assertThat(run.markers().version()).isEqualTo(clientVersion);
        run.writeAllMarkers();
        assertThat(run.state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
    }

    @Test
    void theNextCoordinatorRepeatsUnansweredRequests() {
        run.end(run.ongoing(OLD), false, OLD);
        run.restart();
        WriteMarkers markers = run.markers();
        run.advance(30_000);
        assertThat(run.markers()).isNotSameAs(markers);
    }

    /**
     * Kafka writes two records for an abort without partitions. If a Kafka coordinator stops in between, the next
     * coordinator finds only the first record.
     */
    @Test
    void theNextCoordinatorCompletesAnAbortWithoutPartitionsAtOnce() {
        ProducerIdAndEpoch producer = run.initialised();
        Transaction prepared = run.transaction().preparedWithEpoch(false, OptionalLong.empty(), NEW, run.nowMs);
        run.carryOut(new CoordinatorDecision<>(
                List.of(new TransactionEvent.Changed(prepared, NEW)), new Outcome.Nothing<>(), List.of(), List.of()));

        run.restart();

        assertThat(run.state()).isEqualTo(TransactionState.COMPLETE_ABORT);
        assertThat(run.transaction().producerEpoch()).isEqualTo((short) (producer.epoch() + 1));
    }
}
