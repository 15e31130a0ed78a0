package io.ottla.broker.coordinator.runtime;

import io.ottla.broker.metrics.MetricName;
import io.ottla.storage.budget.Account;
import io.ottla.storage.budget.Spare;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * The state and the rules of a coordinator, for one partition of a topic such as {@code __consumer_offsets}. A machine
 * does no I/O and reads no clock. A {@link Coordinator} owns the machine, and calls it on the partition's shard.
 *
 * @param <C> the commands that it takes
 * @param <E> the events that change its state
 * @param <R> its responses
 */
public interface CoordinatorMachine<C, E extends CoordinatorEvent, R> {

    /** Decides on a command. Reads the state, but does not change it. */
    CoordinatorDecision<E, R> decide(C command, long nowMs);

    /**
     * Decides what to do when a timer is due. No client waits for the outcome.
     *
     * @param expiryMs the time by which old state may be deleted; before {@code nowMs} while the clock is in doubt
     */
    CoordinatorDecision<E, R> due(TimerCommand.Key timer, long nowMs, long expiryMs);

    /** Decides on a timer with a clock that is not in doubt. */
    default CoordinatorDecision<E, R> due(TimerCommand.Key timer, long nowMs) {
        return due(timer, nowMs, nowMs);
    }

    /**
     * Changes the state by one event, new or replayed from the log. Must accept every event that {@link #decide}
     * returns.
     */
    void apply(E event);

    /** Tells a machine that cuts its own log where the next events lie: at this offset, or after it. */
    default void reached(long offset) {}

    /**
     * Called once, when the whole log has been applied and before the first request of a client. Returns the work that
     * no request starts, such as setting the session timers of members.
     */
    CoordinatorDecision<E, R> loaded(long nowMs);

    /** The heap that the state takes, as an estimate. Called after each change, so it must not add anything up. */
    long heapBytes();

    /**
     * Asks the account for the heap that a decision's events would take, and returns its answer. Returns true for
     * events that take no more than they free.
     */
    boolean admits(List<E> events, Account account);

    /** The part of {@link #heapBytes} that the machine drops when memory is short. Called after each change. */
    default Spare spare() {
        return Spare.NONE;
    }

    /** Gives a machine with {@link #spare} state the account that tells when memory is short. Called before all else. */
    default void countedBy(Account account) {}

    /** The keys, such as group ids, whose heap these events may change. */
    default Collection<String> keysOf(List<E> events) {
        return List.of();
    }

    /** The part of {@link #heapBytes} that one key takes. */
    default long heapBytesOf(String key) {
        return 0;
    }

    /** The current counts for metrics. The caller adds a prefix to their names. Called every 30 seconds. */
    default Map<MetricName, Long> census() {
        return Map.of();
    }

    /** The keys whose clients would miss their state if they were sent to another partition. */
    default Collection<String> lastingKeys() {
        return List.of();
    }
}
