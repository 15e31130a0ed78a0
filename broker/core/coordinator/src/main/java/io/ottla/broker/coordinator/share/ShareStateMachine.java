package io.ottla.broker.coordinator.share;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.CoordinatorMachine;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.broker.coordinator.share.StateCommand.ClusterChanged;
import io.ottla.broker.coordinator.share.StateCommand.Request;
import io.ottla.broker.coordinator.share.StateEvent.Deletion;
import io.ottla.broker.coordinator.share.StateEvent.Snapshot;
import io.ottla.broker.coordinator.share.StateEvent.Update;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.metrics.MetricName;
import io.ottla.storage.Invariant;
import io.ottla.storage.budget.Account;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The states in one partition of {@code __share_group_state}, and the chores that keep its log short. */
final class ShareStateMachine implements CoordinatorMachine<StateCommand, StateEvent, StateAnswer<?>> {
    private final ShareCoordinatorSettings settings;
    private final Predicate<SharePartitionKey> exists;
    private final Map<SharePartitionKey, StoredState> states = new LinkedHashMap<>();
    private final StateRequests requests;

    /** The log has come this far, at least. */
    private long reachedOffset;

    private long heapBytes;

    sealed interface Chore extends TimerCommand.Key {}

    /** Writes old snapshots again, and deletes the states of topics that were deleted while no coordinator ran. */
    record Refresh() implements Chore {}

    /**
     * Cuts the log. The offset was chosen one interval before. By now, the kernels of all replicas have written the
     * snapshots after it to disk. An earlier cut could leave a state with no snapshot at all after a power failure.
     */
    record Prune(long logStartOffset) implements Chore, Effect {}

    /** @param exists tells if the cluster has the partition */
    ShareStateMachine(ShareCoordinatorSettings settings, Predicate<SharePartitionKey> exists) {
        this.settings = settings;
        this.exists = exists;
        this.requests = new StateRequests(states, exists, settings.updatesPerSnapshot());
    }

    @Override
    public CoordinatorDecision<StateEvent, StateAnswer<?>> decide(StateCommand command, long nowMs) {
        return switch (command) {
            case Request<?> request -> requests.decide(request, nowMs);
            case ClusterChanged changed -> chore(changed.hasDeletedTopics() ? deletions() : List.of());
        };
    }

    @Override
    public CoordinatorDecision<StateEvent, StateAnswer<?>> loaded(long nowMs) {
        return chore(List.of(), nextRefresh(nowMs), nextPrune(nowMs));
    }

    @Override
    public CoordinatorDecision<StateEvent, StateAnswer<?>> due(TimerCommand.Key timer, long nowMs, long expiryMs) {
        return switch ((Chore) timer) {
            case Refresh refresh -> {
                List<StateEvent> events = new ArrayList<>(coldSnapshots(nowMs));
                events.addAll(deletions());
                yield chore(events, nextRefresh(nowMs));
            }
            case Prune prune -> {
                Invariant.check(
                        prune.logStartOffset() <= neededFrom(), "the log keeps a snapshot of each state", prune);
                yield chore(List.of(), nextPrune(nowMs)).withEffects(List.of(prune));
            }
        };
    }

    private static CoordinatorDecision<StateEvent, StateAnswer<?>> chore(
            List<StateEvent> events, TimerCommand... timers) {
        return new CoordinatorDecision<StateEvent, StateAnswer<?>>(
                        events, new Outcome.Nothing<>(), List.of(), List.of(timers))
                .divisible();
    }

    private TimerCommand nextRefresh(long nowMs) {
        return new TimerCommand.Set(new Refresh(), nowMs + settings.coldSnapshotIntervalMs());
    }

    private TimerCommand nextPrune(long nowMs) {
        return new TimerCommand.Set(new Prune(neededFrom()), nowMs + settings.pruneIntervalMs());
    }

    private long neededFrom() {
        long neededFrom = reachedOffset;
        for (StoredState state : states.values()) {
            neededFrom = Math.min(neededFrom, state.snapshotOffset());
        }
        return neededFrom;
    }

    private List<StateEvent> deletions() {
        return states.keySet().stream()
                .filter(exists.negate())
                .<StateEvent>map(Deletion::new)
                .toList();
    }

    /**
     * New snapshots in place of the old ones. A snapshot stays until twice as many records follow it as there are
     * states. So a log of idle groups comes to rest.
     */
    private List<Snapshot> coldSnapshots(long nowMs) {
        return states.values().stream()
                .filter(state -> reachedOffset - state.snapshotOffset() >= 2L * states.size())
                .filter(state -> nowMs - state.snapshot().writtenMs() >= settings.coldSnapshotIntervalMs())
                .map(state ->
                        state.nextSnapshot(state.progress(), state.snapshot().createdMs(), nowMs))
                .toList();
    }

    @Override
    public void reached(long offset) {
        reachedOffset = offset;
    }

    @Override
    public void apply(StateEvent event) {
        heapBytes -= bytesOf(event.key());
        switch (event) {
            case Update update ->
                states.compute(
                        update.key(),
                        (key, state) -> state == null
                                ? StoredState.withoutSnapshot(update, reachedOffset)
                                : state.after(update));
            case Snapshot snapshot -> states.put(snapshot.key(), StoredState.of(snapshot, reachedOffset));
            case Deletion deletion -> states.remove(deletion.key());
        }
        heapBytes += bytesOf(event.key());
    }

    private long bytesOf(SharePartitionKey key) {
        StoredState state = states.get(key);
        return state == null ? 0 : state.heapBytes();
    }

    @Override
    public long heapBytes() {
        return heapBytes;
    }

    /**
     * Asks only for a new state. It counts as growth, since a group coordinator has admitted its group. Writes confirm
     * what workers have done, and the partitions' leaders limit the records in flight.
     */
    @Override
    public boolean admits(List<StateEvent> events, Account account) {
        return !(events.getFirst() instanceof Snapshot snapshot)
                || states.containsKey(snapshot.key())
                || account.admitsGrowth(
                        0, StoredState.of(snapshot, reachedOffset).heapBytes());
    }

    @Override
    public Map<MetricName, Long> census() {
        return Map.of(MetricName.of("states"), (long) states.size());
    }
}
