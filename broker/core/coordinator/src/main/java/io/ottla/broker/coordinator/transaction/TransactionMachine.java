package io.ottla.broker.coordinator.transaction;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.CoordinatorMachine;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.broker.coordinator.transaction.TransactionCommand.EndTransaction;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionBook;
import io.ottla.broker.coordinator.transaction.state.TransactionEvent;
import io.ottla.broker.coordinator.transaction.state.TransactionVersion;
import io.ottla.broker.metrics.MetricName;
import io.ottla.storage.budget.Account;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The state machine of a transaction coordinator, for one partition of {@code __transaction_state}. Passes each
 * command, timer and event to the class that handles it. {@code TransactionState} lists the states of a transactional
 * id. Owned by its {@code Coordinator}, which calls it on the partition's shard.
 */
final class TransactionMachine implements CoordinatorMachine<TransactionCommand, TransactionEvent, TransactionAnswer> {
    private final TransactionBook book = new TransactionBook();
    private final ProducerInitialisation initialisation;
    private final PartitionAdmission admission;
    private final EndKeepingEpoch endKeepingEpoch;
    private final EndRaisingEpoch endRaisingEpoch;
    private final Completion completion;
    private final Waiting waiting;
    private final Overdue overdue;
    private final IdExpiry expiry;
    private final TransactionDescriptions descriptions;
    private final Disowning disowning;

    TransactionMachine(TransactionSettings settings) {
        this.waiting = new Waiting(book, settings);
        this.completion = new Completion(book, settings, waiting);
        this.initialisation = new ProducerInitialisation(book, settings, completion);
        this.admission = new PartitionAdmission(book, waiting);
        this.endKeepingEpoch = new EndKeepingEpoch(completion);
        this.endRaisingEpoch = new EndRaisingEpoch(completion);
        this.overdue = new Overdue(book, settings, completion);
        this.expiry = new IdExpiry(book, settings);
        this.descriptions = new TransactionDescriptions(book);
        this.disowning = new Disowning(book, completion);
    }

    @Override
    public CoordinatorDecision<TransactionEvent, TransactionAnswer> decide(TransactionCommand command, long nowMs) {
        return switch (command) {
            case TransactionCommand.InitialiseProducer request -> initialisation.decide(request, nowMs);
            case TransactionCommand.AddPartitions request -> admission.add(request, nowMs);
            case TransactionCommand.VerifyPartitions request -> admission.verify(request);
            case EndTransaction request -> end(request, nowMs);
            case TransactionCommand.Describe request -> descriptions.describe(request.transactionalId());
            case TransactionCommand.ListFrom range -> descriptions.list(range, nowMs);
            case TransactionCommand.FindProducers request -> disowning.find(request.producerIds());
            case TransactionCommand.Disown request -> disowning.disown(request, nowMs);
            case TransactionCommand.MarkerAnswered answer -> completion.answered(answer, nowMs);
            case TransactionCommand.AbortWith abort -> overdue.abort(abort, nowMs);
            case TransactionCommand.VersionChanged change -> changeVersion(change.version());
        };
    }

    private CoordinatorDecision<TransactionEvent, TransactionAnswer> end(EndTransaction request, long nowMs) {
        return book.find(request.transactionalId())
                .map(transaction -> TransactionVersion.hasEpochPerTransaction(request.clientVersion())
                        ? endRaisingEpoch.decide(transaction, request, nowMs)
                        : endKeepingEpoch.decide(transaction, request, nowMs))
                .orElseGet(() -> CoordinatorDecision.reject(ErrorCode.INVALID_PRODUCER_ID_MAPPING));
    }

    private CoordinatorDecision<TransactionEvent, TransactionAnswer> changeVersion(short version) {
        return version == book.version()
                ? CoordinatorDecision.nothing()
                : new CoordinatorDecision<>(
                        List.of(new TransactionEvent.VersionFinalised(version)),
                        new Outcome.Nothing<>(),
                        List.of(),
                        List.of());
    }

    /**
     * Requests all markers of each transaction that is decided but not complete. Some markers may exist already, but
     * the coordinator's log does not tell which. A transaction without partitions needs no markers, so a timer that is
     * due at once completes it.
     */
    @Override
    public CoordinatorDecision<TransactionEvent, TransactionAnswer> loaded(long nowMs) {
        List<TransactionEvent> events = new ArrayList<>();
        List<TimerCommand> timers = new ArrayList<>(List.of(overdue.nextTimer(nowMs), expiry.nextTimer(nowMs)));
        List<Effect> effects = new ArrayList<>();
        long round = book.nextRound();
        for (Transaction transaction : book.unfinished()) {
            if (transaction.state().isPreparing()) {
                Completion.Request request = completion.request(transaction, transaction.partitions(), round, nowMs);
                events.add(request.event());
                effects.add(request.effect());
                timers.add(
                        transaction.partitions().isEmpty()
                                ? Completion.repeatAt(transaction.transactionalId(), nowMs)
                                : request.timer());
                round++;
            }
        }
        return new CoordinatorDecision<>(events, new Outcome.Nothing<>(), List.of(), timers, effects);
    }

    @Override
    public CoordinatorDecision<TransactionEvent, TransactionAnswer> due(
            TimerCommand.Key timer, long nowMs, long expiryMs) {
        return switch ((TransactionTimer) timer) {
            case TransactionTimer.Overdue any -> overdue.orderAborts(nowMs);
            case TransactionTimer.AbortOverdue one -> overdue.abort(one.transactionalId(), nowMs);
            case TransactionTimer.Expiry step -> expiry.removeExpired(step.fromId(), nowMs, expiryMs);
            case TransactionTimer.WaitTimeout wait -> waiting.giveUp(wait);
            case TransactionTimer.RepeatMarkers again ->
                book.find(again.transactionalId())
                        .filter(transaction -> transaction.state().isPreparing())
                        .map(transaction -> completion.repeatRequests(transaction, nowMs))
                        .orElseGet(CoordinatorDecision::nothing);
        };
    }

    @Override
    public void apply(TransactionEvent event) {
        book.apply(event);
    }

    @Override
    public long heapBytes() {
        return book.heapBytes();
    }

    /** A decision changes one transactional id at most. */
    @Override
    public boolean admits(List<TransactionEvent> events, Account account) {
        for (TransactionEvent event : events) {
            if (event instanceof TransactionEvent.Changed changed) {
                long bytes = book.bytesOf(changed.now().transactionalId());
                return account.admits(bytes, changed.now().heapBytes() - bytes);
            }
        }
        return true;
    }

    @Override
    public Collection<String> keysOf(List<TransactionEvent> events) {
        Set<String> ids = new LinkedHashSet<>();
        for (TransactionEvent event : events) {
            if (event instanceof TransactionEvent.Changed changed) {
                ids.add(changed.now().transactionalId());
            } else if (event instanceof TransactionEvent.Expired expired) {
                ids.add(expired.transactionalId());
            }
        }
        return ids;
    }

    @Override
    public long heapBytesOf(String transactionalId) {
        return book.bytesOf(transactionalId);
    }

    @Override
    public Map<MetricName, Long> census() {
        return TransactionCensus.of(book);
    }

    /** The current state, for tests. */
    TransactionBook book() {
        return book;
    }
}
