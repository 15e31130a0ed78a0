package io.ottla.broker.coordinator.runtime;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.shard.LineLimit;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import io.ottla.storage.producer.Verification;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one {@link CoordinatorMachine} for a partition that this broker leads. The machine has the state of groups or
 * transactions, and decides on their changes. The coordinator first loads the partition's log. Then it passes commands
 * to the machine, and writes the machine's events to the log. Clients get their answers when the events are committed.
 * The coordinator ends when this broker loses the leadership. {@link CoordinatorTable} replaces a coordinator that
 * fails after loading. Owned by the partition's shard.
 */
final class Coordinator<C, E extends CoordinatorEvent, R> implements LogReplay.Target<E>, EffectOrigin<C> {
    private static final long TIMER_RETRY_MS = 10_000;
    private static final Logger LOG = LoggerFactory.getLogger(Coordinator.class);

    private final CoordinatorKind<C, E, R> kind;
    private final Partition partition;
    private final CoordinatorMachine<C, E, R> machine;
    private final ShardTurn turn;
    private final Environment<C, E, R> environment;
    private final Appends appends;
    private final KeyedTimers timers;
    private final MachineHeap heap;
    /** For each waiter key of an {@link Outcome.Park}, the request that waits until a later command answers it. */
    private final Map<String, CoordinatorReply<R>> parked = new LinkedHashMap<>();

    /** A client may repeat a command that fails without end. */
    private final LineLimit refusalLines =
            new LineLimit(more -> LOG.warn("A coordinator has refused {} more commands", more));

    private CoordinatorStage stage = CoordinatorStage.LOADING;
    private long beganMs;
    private int unknownRecords;
    private int strayRecords;

    /**
     * The parts of the broker that a coordinator uses. All coordinators of one kind on a shard share them.
     *
     * @param latestImage the newest cluster image that the shard has seen; empty before the first one
     * @param onBroken called when a coordinator cannot go on
     */
    record Environment<C, E extends CoordinatorEvent, R>(
            ShardLogs logs,
            Supplier<Optional<ClusterImage>> latestImage,
            OnBroken<C, E, R> onBroken,
            CoordinatorMetrics metrics) {}

    @FunctionalInterface
    interface OnBroken<C, E extends CoordinatorEvent, R> {
        void broken(Coordinator<C, E, R> coordinator, ErrorCode told);
    }

    Coordinator(CoordinatorKind<C, E, R> kind, Partition partition, ShardTurn turn, Environment<C, E, R> environment) {
        this.kind = kind;
        this.partition = partition;
        this.turn = turn;
        this.environment = environment;
        this.machine = kind.newMachine(partition.name().partition());
        this.appends = new Appends(
                environment.logs(),
                partition,
                kind,
                environment.metrics(),
                turn,
                error -> environment.onBroken().broken(this, AppendErrors.ofEndedCoordinator(error)));
        this.timers = new KeyedTimers(turn.timers(), turn::pausedMs, this::due);
        this.heap = new MachineHeap(machine, environment.logs().budget().open(kind.stateKind()));
    }

    Partition partition() {
        return partition;
    }

    // Loading.

    void load() {
        environment.metrics().begun();
        beganMs = turn.nowMs();
        new LogReplay<>(kind, environment.logs(), partition, this).next(turn);
    }

    @Override
    public boolean wanted() {
        return stage == CoordinatorStage.LOADING;
    }

    @Override
    public void replay(LogPiece<E> piece) {
        unknownRecords += piece.unknownRecords();
        for (String lost : piece.damaged()) {
            LOG.error("Skipped damaged records of {}, so its older state counts: {}", partition, lost);
        }
        for (LogPiece.Entry<E> entry : piece.entries()) {
            switch (entry) {
                case LogPiece.Entry.Event<E> event -> {
                    machine.reached(event.offset());
                    machine.apply(event.event());
                }
                case LogPiece.Entry.Pending<E> pending ->
                    replay(transactional -> transactional.applyPending(pending.producerId(), pending.event()));
                case LogPiece.Entry.TransactionEnd<E> end ->
                    replay(transactional -> transactional.endTransaction(end.producerId(), end.committed()));
            }
        }
        heap.countLoaded(partition.leadership().standsIn());
    }

    /**
     * Passes a record of a transaction to the machine. If the machine does not support transactions, the record is only
     * counted. Its log can have such records, because a WriteTxnMarkers request can write a marker to any partition.
     */
    private void replay(Consumer<TransactionalMachine<C, E, R>> partOfTransaction) {
        if (machine instanceof TransactionalMachine<C, E, R> transactional) {
            partOfTransaction.accept(transactional);
        } else {
            strayRecords++;
        }
    }

    @Override
    public void replayed(ShardTurn inTurn) {
        if (unknownRecords > 0) {
            LOG.warn("Ignored {} records of unknown types in {}; they stay in the log", unknownRecords, partition);
        }
        if (strayRecords > 0) {
            LOG.warn(
                    "Ignored {} records of transactions in {}, whose coordinator does not support transactions",
                    strayRecords,
                    partition);
        }
        environment.metrics().loaded(inTurn.nowMs() - beganMs);
        enter(CoordinatorStage.ACTIVE);
        appends.awaitLoaded();
        environment.latestImage().get().ifPresent(image -> learn(kind.clusterChanged(image, Optional.empty())));
        attempt(() -> machine.loaded(turn.nowMs()), CoordinatorReply.ignored());
    }

    @Override
    public void unreadable(Throwable cause) {
        if (cause instanceof MalformedMessage) {
            LOG.error(
                    "The coordinator of {} is out of service because its log cannot be read: {}. Stop the broker and"
                            + " restore the directory {} from a copy, or give it to 'ottla repair set-aside' to start"
                            + " the coordinator without its state",
                    partition,
                    cause.getMessage(),
                    partition.log().folder());
        } else {
            LOG.error("The coordinator of {} is out of service because its log could not be applied", partition, cause);
        }
        enter(CoordinatorStage.FAILED);
    }

    private void enter(CoordinatorStage next) {
        environment.metrics().moved(stage, next);
        stage = next;
    }

    /** The machine's current counts for metrics; empty unless the coordinator is active. */
    Map<MetricName, Long> census() {
        return stage == CoordinatorStage.ACTIVE ? machine.census() : Map.of();
    }

    /** The number of keys that belong to other partitions, since the topic has grown to {@code partitions}. */
    long strandedKeys(int partitions) {
        return stage != CoordinatorStage.ACTIVE
                ? 0
                : machine.lastingKeys().stream()
                        .filter(key -> KeyPlacement.partitionOf(key, partitions)
                                != partition.name().partition())
                        .count();
    }

    // Commands.

    void submit(C command, CoordinatorReply<R> reply) {
        switch (stage) {
            case LOADING -> reply.reject(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
            case ACTIVE ->
                heap.charging(
                        kind.senderOf(command), () -> attempt(() -> machine.decide(command, turn.nowMs()), reply));
            case FAILED, DROPPED -> reply.reject(ErrorCode.NOT_COORDINATOR);
        }
    }

    void clusterChanged(ClusterImage image, ImageDelta delta) {
        if (stage == CoordinatorStage.ACTIVE) {
            learn(kind.clusterChanged(image, Optional.of(delta)));
        }
    }

    /** Passes on a change of the cluster. It has happened, so the budget has no say. */
    private void learn(C change) {
        CoordinatorReply<R> reply = CoordinatorReply.ignored();
        attempt(
                () -> machine.decide(change, turn.nowMs()),
                events -> true,
                reply,
                (decision, records) -> carryOut(decision, records, reply));
    }

    /**
     * Handles a due timer, for example when a member has sent no heartbeat. Tries again later if the decision fails.
     */
    private void due(TimerCommand.Key timer, long nowMs) {
        attempt(() -> machine.due(timer, nowMs, turn.expiryMs()), new CoordinatorReply<>() {
            @Override
            public void reply(R response) {
                // A timer has no client to answer.
            }

            @Override
            public void reject(ErrorCode error) {
                if (stage == CoordinatorStage.ACTIVE) {
                    timers.obey(new TimerCommand.Set(timer, turn.nowMs() + TIMER_RETRY_MS));
                }
            }
        });
    }

    private void attempt(Supplier<CoordinatorDecision<E, R>> deciding, CoordinatorReply<R> reply) {
        attempt(
                deciding,
                events -> machine.admits(events, heap.account()),
                reply,
                (decision, records) -> carryOut(decision, records, reply));
    }

    /**
     * Asks the machine for a decision and passes it on if the budget and the log can take its events. A machine that
     * throws has changed nothing.
     */
    private void attempt(
            Supplier<CoordinatorDecision<E, R>> deciding,
            Predicate<List<E>> isAdmitted,
            CoordinatorReply<R> reply,
            BiConsumer<CoordinatorDecision<E, R>, List<EncodedRecord>> whenWritable) {
        CoordinatorDecision<E, R> decision;
        List<EncodedRecord> records;
        boolean hasRoom;
        try {
            decision = deciding.get();
            hasRoom = decision.events().isEmpty() || isAdmitted.test(decision.events());
            records = hasRoom ? records(decision) : List.of();
        } catch (RuntimeException | StackOverflowError e) {
            if (refusalLines.admits(turn)) {
                LOG.error("The coordinator of {} failed to decide on a command; its state is unchanged", partition, e);
            }
            reply.reject(ErrorCode.UNKNOWN_SERVER_ERROR);
            return;
        }
        if (!hasRoom) {
            reply.rejectOverBudget(heap.account().refusal());
            return;
        }
        ErrorCode refusal = appends.refusal(records, decision.isDivisible());
        switch (refusal) {
            case NONE -> whenWritable.accept(decision, records);
            case MESSAGE_TOO_LARGE -> {
                if (refusalLines.admits(turn)) {
                    LOG.warn(
                            "The coordinator of {} refused a command, since its {} records do not fit into one batch. Raise"
                                    + " max.message.bytes of its topic",
                            partition,
                            records.size());
                }
                reply.reject(refusal);
            }
            default -> reply.reject(AppendErrors.ofActiveCoordinator(refusal));
        }
    }

    private static List<EncodedRecord> records(CoordinatorDecision<?, ?> decision) {
        if (decision.events().isEmpty()) {
            return List.of();
        }
        List<EncodedRecord> records = new ArrayList<>(decision.events().size());
        for (Object event : decision.events()) {
            ((CoordinatorEvent) event).record().map(EncodedRecord::of).ifPresent(records::add);
        }
        return Collections.unmodifiableList(records);
    }

    private void carryOut(CoordinatorDecision<E, R> decision, List<EncodedRecord> records, CoordinatorReply<R> reply) {
        machine.reached(partition.log().logEndOffset());
        if (!applied(decision.events(), machine::apply)) {
            reply.reject(ErrorCode.UNKNOWN_SERVER_ERROR);
            return;
        }
        count(decision);
        appends.add(records, decision.isDivisible());
        if (stage == CoordinatorStage.DROPPED) {
            // The log has refused an earlier batch for good. These records are dropped, too.
            reply.reject(ErrorCode.NOT_COORDINATOR);
        } else {
            conclude(decision, reply);
        }
    }

    private void count(CoordinatorDecision<E, R> decision) {
        for (E event : decision.events()) {
            kind.counted(event).ifPresent(environment.metrics()::happened);
        }
    }

    private boolean applied(List<E> events, Consumer<E> applying) {
        return applied(() -> events.forEach(applying), () -> machine.keysOf(events));
    }

    private boolean applied(Runnable change, Supplier<Collection<String>> changedKeys) {
        try {
            change.run();
            heap.count(changedKeys);
            return true;
        } catch (RuntimeException e) {
            LOG.error("The coordinator of {} failed to apply its own decision and loads its log again", partition, e);
            environment.onBroken().broken(this, ErrorCode.COORDINATOR_NOT_AVAILABLE);
            return false;
        }
    }

    private void conclude(CoordinatorDecision<E, R> decision, CoordinatorReply<R> reply) {
        decision.timers().forEach(timers::obey);
        for (Wake<R> wake : decision.wakes()) {
            CoordinatorReply<R> waiter = parked.remove(wake.waiterKey());
            if (waiter != null) {
                appends.hold(Held.reply(waiter, wake.response()));
            }
        }
        switch (decision.outcome()) {
            case Outcome.Reply<R> answer -> appends.hold(Held.reply(reply, answer.response()));
            case Outcome.Reject<R> refusal -> appends.hold(Held.reject(reply, refusal.error()));
            case Outcome.Park<R> park -> park(park.waiterKey(), reply);
            case Outcome.Nothing<R> nothing -> {}
        }
        for (Effect effect : decision.effects()) {
            appends.hold(Held.action(() -> kind.carryOut(effect, this)));
        }
    }

    @Override
    public int leaderEpoch() {
        return partition.leadership().epoch();
    }

    @Override
    public void deleteRecordsBefore(long offset) {
        ShardLogs logs = environment.logs();
        logs.shard().sendEvenIfFull(later -> {
            if (stage == CoordinatorStage.ACTIVE && offset > partition.log().logStartOffset()) {
                logs.failures().guarded(partition, later, () -> partition.log().advanceLogStartOffset(offset));
                logs.burst().touch(partition, later);
            }
        });
    }

    @Override
    public void tell(C command) {
        environment.logs().shard().sendEvenIfFull(later -> submit(command, CoordinatorReply.ignored()));
    }

    private void park(String waiterKey, CoordinatorReply<R> reply) {
        CoordinatorReply<R> displaced = parked.put(waiterKey, reply);
        if (displaced != null) {
            // The same member has asked again. Its first request gets an error, in case the client still waits for it.
            appends.hold(Held.reject(displaced, ErrorCode.COORDINATOR_NOT_AVAILABLE));
        }
    }

    // Transactions.

    /**
     * Decides on a command whose events belong to a transaction. The log may refuse the events, for example because the
     * producer is fenced. So the events are written first, and applied only if the log accepts them.
     */
    void submit(C command, TransactionalWrite write, CoordinatorReply<R> reply) {
        if (stage == CoordinatorStage.ACTIVE) {
            heap.charging(kind.senderOf(command), () -> attemptPending(command, write, reply));
        } else {
            submit(command, reply);
        }
    }

    private void attemptPending(C command, TransactionalWrite write, CoordinatorReply<R> reply) {
        TransactionalMachine<C, E, R> pending = transactional();
        Predicate<List<E>> isAdmitted = events -> pending.admitsPending(events, heap.account());
        attempt(() -> machine.decide(command, turn.nowMs()), isAdmitted, reply, (decision, records) -> {
            ErrorCode refusal = records.isEmpty() ? ErrorCode.NONE : place(records, write);
            if (refusal != ErrorCode.NONE) {
                reply.reject(AppendErrors.ofTransaction(refusal));
            } else if (applied(decision.events(), event -> pending.applyPending(write.producerId(), event))) {
                count(decision);
                conclude(decision, reply);
            } else {
                reply.reject(ErrorCode.UNKNOWN_SERVER_ERROR);
            }
        });
    }

    private ErrorCode place(List<EncodedRecord> records, TransactionalWrite write) {
        BatchBuilder batch = appends.newBatch()
                .producer(write.producerId(), write.producerEpoch(), RecordBatch.NO_SEQUENCE)
                .transactional();
        records.forEach(record -> batch.append(turn.nowMs(), record.key(), record.value()));
        ByteBuffer bytes = batch.build();
        // The ticket proves that the transaction was verified. The first attempt checks the ticket and uses it up. If
        // the disk then refuses the write, the next attempt skips the check.
        long[] ticket = {write.ticket()};
        return appends.place((to, nowMs, reply) -> {
            long valid = ticket[0];
            ticket[0] = Verification.NOT_ASKED_FOR;
            to.appendAsCoordinator(bytes.duplicate(), valid, nowMs, reply);
        });
    }

    /**
     * Writes the marker that ends a transaction, after all records of the transaction. Then applies the pending events
     * if the transaction is committed, or drops them.
     */
    void endTransaction(TransactionEnd end, Consumer<ErrorCode> told) {
        switch (stage) {
            case LOADING -> told.accept(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
            case FAILED, DROPPED -> told.accept(ErrorCode.NOT_COORDINATOR);
            case ACTIVE -> {
                ErrorCode refusal = appends.place((to, nowMs, reply) ->
                        to.appendMarker(end.batch(nowMs), end.transactionVersion(), nowMs, reply));
                if (refusal != ErrorCode.NONE) {
                    told.accept(refusal);
                } else if (applied(end)) {
                    appends.hold(Held.success(told));
                } else {
                    told.accept(ErrorCode.COORDINATOR_NOT_AVAILABLE);
                }
            }
        }
    }

    private boolean applied(TransactionEnd end) {
        List<String> keys = new ArrayList<>();
        Runnable ending = () -> {
            keys.addAll(transactional().pendingKeysOf(end.producerId()));
            transactional().endTransaction(end.producerId(), end.marker().commit());
        };
        return applied(ending, () -> keys);
    }

    private TransactionalMachine<C, E, R> transactional() {
        if (machine instanceof TransactionalMachine<C, E, R> transactional) {
            return transactional;
        }
        throw new IllegalStateException("the coordinator of " + partition + " takes part in no transactions");
    }

    // The end.

    /** Ends the coordinator: cancels its timers, and answers all waiting requests with {@code told}. */
    void drop(ErrorCode told) {
        enter(CoordinatorStage.DROPPED);
        heap.release();
        timers.cancelAll();
        appends.end(told);
        List<CoordinatorReply<R>> waiting = List.copyOf(parked.values());
        parked.clear();
        waiting.forEach(reply -> Held.reject(reply, told).release());
    }

    @Override
    public String toString() {
        return "the coordinator of " + partition;
    }
}
