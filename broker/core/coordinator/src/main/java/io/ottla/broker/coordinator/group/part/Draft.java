package io.ottla.broker.coordinator.group.part;

import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.broker.coordinator.runtime.Effect;
import io.ottla.broker.coordinator.runtime.Outcome;
import io.ottla.broker.coordinator.runtime.TimerCommand;
import io.ottla.broker.coordinator.runtime.Wake;
import io.ottla.wire.io.ApiMessage;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the parts of a group coordinator's decision: events, answers to waiting requests ({@code wakes}), timers and
 * effects. Each request or timer has its own instance.
 *
 * @param nowMs the time at which the coordinator handles the request or timer
 */
public record Draft(
        long nowMs,
        List<GroupEvent> events,
        List<Wake<ApiMessage>> wakes,
        List<TimerCommand> timers,
        List<Effect> effects) {
    public Draft(long nowMs) {
        this(nowMs, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    public void happens(GroupEvent event) {
        events.add(event);
    }

    public void happens(List<GroupEvent> more) {
        events.addAll(more);
    }

    public void set(TimerCommand.Key timer, long deadlineMs) {
        timers.add(new TimerCommand.Set(timer, deadlineMs));
    }

    public void cancel(TimerCommand.Key timer) {
        timers.add(new TimerCommand.Cancel(timer));
    }

    /** Asks for work outside of the coordinator, which begins when the events are committed. */
    public void ask(Effect effect) {
        effects.add(effect);
    }

    /** Answers the request that waits under this key. */
    public void wake(String waiterKey, ApiMessage response) {
        wakes.add(new Wake<>(waiterKey, response));
    }

    /** Adds the parts of another decision, except for its outcome. */
    public void takeOver(CoordinatorDecision<GroupEvent, ApiMessage> part) {
        events.addAll(part.events());
        wakes.addAll(part.wakes());
        timers.addAll(part.timers());
        effects.addAll(part.effects());
    }

    /** Adds the deletion of a group. */
    public void takeOver(GroupPart.Removal removal) {
        events.addAll(removal.events());
        timers.addAll(removal.timers());
    }

    public CoordinatorDecision<GroupEvent, ApiMessage> reply(ApiMessage response) {
        return with(new Outcome.Reply<>(response));
    }

    /** Lets the request wait for a {@link #wake}. */
    public CoordinatorDecision<GroupEvent, ApiMessage> park(String waiterKey) {
        return with(new Outcome.Park<>(waiterKey));
    }

    public CoordinatorDecision<GroupEvent, ApiMessage> nothing() {
        return with(new Outcome.Nothing<>());
    }

    public CoordinatorDecision<GroupEvent, ApiMessage> with(Outcome<ApiMessage> outcome) {
        return new CoordinatorDecision<>(events, outcome, wakes, timers, effects);
    }
}
