package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.broker.coordinator.transaction.TransactionCommand.MarkerAnswered;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionBook;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import io.ottla.broker.coordinator.transaction.state.TransactionVersion;
import io.ottla.storage.Invariant;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/**
 * Completes a transaction after the decision to commit or abort it. Asks all its partitions to write a marker, and
 * repeats each request until the marker is written. Used by {@link TransactionMachine}; changes no state itself.
 *
 * <p>A new coordinator does not know which markers are written, so it asks all partitions again. Some partitions then
 * get a second marker. It cannot end the producer's next transaction, which begins only after all partitions have
 * answered.
 */
final class Completion {
    private final TransactionBook book;
    private final TransactionSettings settings;
    private final Waiting waiting;

    Completion(TransactionBook book, TransactionSettings settings, Waiting waiting) {
        this.book = book;
        this.settings = settings;
        this.waiting = waiting;
    }

    /**
     * Stores the decision to commit or abort, and asks for the markers. Without partitions, the transaction is complete
     * at once.
     *
     * @param outcome the answer to the client, if a client waits for one
     */
    CoordinatorDecision<TransactionEvent, TransactionAnswer> begin(
            Transaction prepared, Outcome<TransactionAnswer> outcome, long nowMs) {
        List<TransactionEvent> events = new ArrayList<>();
        events.add(new TransactionEvent.Changed(prepared, book.version()));
        if (prepared.partitions().isEmpty()) {
            events.add(new TransactionEvent.Changed(prepared.completed(nowMs), book.version()));
            return new CoordinatorDecision<>(events, outcome, List.of(), List.of());
        }
        Request request = request(prepared, prepared.partitions(), book.nextRound(), nowMs);
        events.add(request.event());
        return new CoordinatorDecision<>(
                events, outcome, List.of(), List.of(request.timer()), List.of(request.effect()));
    }

    /** Asks the partitions again that refused to write a marker, or did not answer. Each has its own delay. */
    CoordinatorDecision<TransactionEvent, TransactionAnswer> repeatRequests(Transaction prepared, long nowMs) {
        String id = prepared.transactionalId();
        if (book.missingCount(id) == 0) {
            return complete(prepared, List.of(), nowMs);
        }
        SortedSet<TopicPartition> due = book.markersDue(id, nowMs, delayMaxMs());
        if (due.isEmpty()) {
            return CoordinatorDecision.<TransactionEvent, TransactionAnswer>nothing()
                    .withTimers(List.of(repeatBy(id, Long.MAX_VALUE, nowMs)));
        }
        Request request = request(prepared, due, book.nextRound(), nowMs);
        return new CoordinatorDecision<>(
                List.of(request.event()),
                new Outcome.Nothing<>(),
                List.of(),
                List.of(repeatBy(id, nowMs + settings.markersPatienceMs(), nowMs)),
                List.of(request.effect()));
    }

    /** Sets the timer to the earliest time at which a request must be repeated, but no later than {@code latestMs}. */
    private TimerCommand repeatBy(String transactionalId, long latestMs, long nowMs) {
        return repeatAt(
                transactionalId,
                Math.min(latestMs, book.nextMarkersDueMs(transactionalId, nowMs).orElse(latestMs)));
    }

    /** A request for markers, with the event that notes it and the timer that repeats it. */
    record Request(TransactionEvent event, TimerCommand timer, TransactionEffect effect) {}

    /** @param round identifies the request; {@link MarkerAnswered} has the same number */
    Request request(Transaction prepared, SortedSet<TopicPartition> partitions, long round, long nowMs) {
        Invariant.check(prepared.state().isPreparing(), "markers follow the decision to commit or abort", prepared);
        String id = prepared.transactionalId();
        long againMs = nowMs + settings.markersPatienceMs();
        return new Request(
                new TransactionEvent.MarkersRequested(id, round, partitions, againMs),
                repeatAt(id, againMs),
                new TransactionEffect.WriteMarkers(
                        id,
                        round,
                        prepared.producer(),
                        prepared.state() == TransactionState.PREPARE_COMMIT,
                        prepared.clientVersion(),
                        partitions));
    }

    /** The timer that calls {@link #repeatRequests}. */
    static TimerCommand repeatAt(String transactionalId, long dueMs) {
        return new TimerCommand.Set(new TransactionTimer.RepeatMarkers(transactionalId), dueMs);
    }

    /** Handles a partition's answer. Answers about an earlier transaction are ignored. */
    CoordinatorDecision<TransactionEvent, TransactionAnswer> answered(MarkerAnswered answer, long nowMs) {
        String id = answer.transactionalId();
        if (!book.isMissing(id, answer.partition(), answer.round())) {
            return CoordinatorDecision.nothing();
        }
        Transaction prepared = book.find(id).orElseThrow();
        boolean anotherIsOnItsWay = !book.isLatestRequest(id, answer.partition(), answer.round());
        if (!isSettled(answer.error())) {
            return anotherIsOnItsWay
                    ? CoordinatorDecision.nothing()
                    : postpone(answer, settings.markersRetryMs(), nowMs);
        }
        if (anotherIsOnItsWay && !TransactionVersion.hasEpochPerTransaction(prepared.clientVersion())) {
            // Another request to this partition is under way. Wait for its answer, too. The producer's next transaction
            // has the same epoch, and a late marker could end it.
            return postpone(answer, delayMaxMs(), nowMs);
        }
        List<TransactionEvent> events = List.of(new TransactionEvent.MarkerWritten(id, answer.partition()));
        if (book.missingCount(id) > 1) {
            return new CoordinatorDecision<>(events, new Outcome.Nothing<>(), List.of(), List.of());
        }
        return complete(prepared, events, nowMs);
    }

    private long delayMaxMs() {
        return Math.max(settings.markersRetryMs(), 2L * settings.markersPatienceMs());
    }

    private CoordinatorDecision<TransactionEvent, TransactionAnswer> postpone(
            MarkerAnswered answer, long delayMs, long nowMs) {
        String id = answer.transactionalId();
        long againMs = nowMs + delayMs;
        return new CoordinatorDecision<>(
                List.of(new TransactionEvent.MarkerPostponed(id, answer.partition(), againMs)),
                new Outcome.Nothing<>(),
                List.of(),
                List.of(repeatBy(id, againMs, nowMs)));
    }

    /**
     * Tells if a partition needs no further request. Either its marker is written, or the partition needs no marker.
     * For example, a later epoch of the producer has already ended the transaction there. All other errors are
     * temporary.
     */
    private static boolean isSettled(ErrorCode error) {
        return switch (error) {
            case NONE, INVALID_PRODUCER_EPOCH, UNSUPPORTED_FOR_MESSAGE_FORMAT, UNSUPPORTED_VERSION -> true;
            default -> false;
        };
    }

    private CoordinatorDecision<TransactionEvent, TransactionAnswer> complete(
            Transaction prepared, List<TransactionEvent> written, long nowMs) {
        String id = prepared.transactionalId();
        Invariant.check(book.missingCount(id) == written.size(), "a complete transaction has all markers", prepared);
        List<TransactionEvent> events = new ArrayList<>(written);
        events.add(new TransactionEvent.Changed(prepared.completed(nowMs), book.version()));
        List<TimerCommand> timers = new ArrayList<>(waiting.cancellations(id));
        timers.add(new TimerCommand.Cancel(new TransactionTimer.RepeatMarkers(id)));
        return new CoordinatorDecision<>(events, new Outcome.Nothing<>(), waiting.wakes(id), timers);
    }
}
