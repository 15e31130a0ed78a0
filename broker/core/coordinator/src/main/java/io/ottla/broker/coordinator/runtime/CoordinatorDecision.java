package io.ottla.broker.coordinator.runtime;

import io.ottla.wire.api.ErrorCode;
import java.util.List;

/**
 * The result of a {@link CoordinatorMachine}'s decision. The runtime applies the events and sets the timers at once. It
 * answers requests and carries out effects when the events are committed. Immutable.
 *
 * @param events the changes of state, in order
 * @param outcome the answer to the command
 * @param wakes answers to earlier requests that had to wait
 * @param timers timers to set and to cancel
 * @param effects work outside of the coordinator
 * @param isDivisible true if the events may be written in several batches. A crash may then keep only the first
 *     batches. If false, all events must fit into one batch
 */
public record CoordinatorDecision<E, R>(
        List<E> events,
        Outcome<R> outcome,
        List<Wake<R>> wakes,
        List<TimerCommand> timers,
        List<Effect> effects,
        boolean isDivisible) {

    public CoordinatorDecision(List<E> events, Outcome<R> outcome, List<Wake<R>> wakes, List<TimerCommand> timers) {
        this(events, outcome, wakes, timers, List.of());
    }

    public CoordinatorDecision(
            List<E> events, Outcome<R> outcome, List<Wake<R>> wakes, List<TimerCommand> timers, List<Effect> effects) {
        this(events, outcome, wakes, timers, effects, false);
    }

    public static <E, R> CoordinatorDecision<E, R> reply(R response) {
        return new CoordinatorDecision<>(List.of(), new Outcome.Reply<>(response), List.of(), List.of());
    }

    public static <E, R> CoordinatorDecision<E, R> reply(List<E> events, R response) {
        return new CoordinatorDecision<>(events, new Outcome.Reply<>(response), List.of(), List.of());
    }

    public static <E, R> CoordinatorDecision<E, R> reject(ErrorCode error) {
        return new CoordinatorDecision<>(List.of(), new Outcome.Reject<>(error), List.of(), List.of());
    }

    public static <E, R> CoordinatorDecision<E, R> nothing() {
        return new CoordinatorDecision<>(List.of(), new Outcome.Nothing<>(), List.of(), List.of());
    }

    /** A copy with these timers in place of its own. */
    public CoordinatorDecision<E, R> withTimers(List<TimerCommand> more) {
        return new CoordinatorDecision<>(events, outcome, wakes, more, effects, isDivisible);
    }

    /** A copy with these effects in place of its own. */
    public CoordinatorDecision<E, R> withEffects(List<Effect> more) {
        return new CoordinatorDecision<>(events, outcome, wakes, timers, more, isDivisible);
    }

    /**
     * A copy whose events may be written in several batches. Use it when each event is correct without the others, as
     * with removals.
     */
    public CoordinatorDecision<E, R> divisible() {
        return new CoordinatorDecision<>(events, outcome, wakes, timers, effects, true);
    }
}
