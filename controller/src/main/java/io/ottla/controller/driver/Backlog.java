package io.ottla.controller.driver;

import io.ottla.controller.decide.BrokerHeartbeat;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The commands that wait for a later turn, since earlier ones have used up the work of this turn. Heartbeats take turns
 * with the other commands, so that neither kind can starve. Owned by the controller's thread.
 */
final class Backlog {
    private final Deque<PendingCommand<?>> heartbeats = new ArrayDeque<>();
    private final Deque<PendingCommand<?>> others = new ArrayDeque<>();
    private final List<Paused> paused = new ArrayList<>();
    private boolean wasHeartbeat;

    /** A heartbeat that has done a step, and waits before the next step. */
    private record Paused(PendingCommand<?> pending, long untilMs) {}

    /** True if a command may go on now. */
    boolean hasReady() {
        return !heartbeats.isEmpty() || !others.isEmpty();
    }

    boolean isEmpty() {
        return !hasReady() && paused.isEmpty();
    }

    /** Returns false if too many commands of this kind wait. */
    boolean offer(PendingCommand<?> pending) {
        Deque<PendingCommand<?>> queue = queueOf(pending);
        return queue.size() < Inbox.COMMANDS_MAX && queue.add(pending);
    }

    /** Lets a command go on before all others of its kind. */
    void resume(PendingCommand<?> pending) {
        queueOf(pending).addFirst(pending);
    }

    /** Sets a heartbeat aside, so that other commands overtake it until {@link #endPauses} reaches this time. */
    void pause(PendingCommand<?> heartbeat, long untilMs) {
        paused.add(new Paused(heartbeat, untilMs));
    }

    void endPauses(long nowMs) {
        paused.stream().filter(pause -> pause.untilMs() <= nowMs).forEach(pause -> resume(pause.pending()));
        paused.removeIf(pause -> pause.untilMs() <= nowMs);
    }

    /** The end of the first pause; {@link Long#MAX_VALUE} if there is none. */
    long nextPauseEndMs() {
        return paused.stream().mapToLong(Paused::untilMs).min().orElse(Long.MAX_VALUE);
    }

    private Deque<PendingCommand<?>> queueOf(PendingCommand<?> pending) {
        return pending.command() instanceof BrokerHeartbeat ? heartbeats : others;
    }

    PendingCommand<?> remove() {
        wasHeartbeat = others.isEmpty() || (!heartbeats.isEmpty() && !wasHeartbeat);
        return wasHeartbeat ? heartbeats.remove() : others.remove();
    }

    /** Keeps the sessions of the waiting heartbeats alive. A broker sends its next heartbeat only after the response. */
    void prolong(BrokerSessions sessions, long nowMs) {
        heartbeats.forEach(pending -> prolong(pending, sessions, nowMs));
        paused.forEach(pause -> prolong(pause.pending(), sessions, nowMs));
    }

    private static void prolong(PendingCommand<?> pending, BrokerSessions sessions, long nowMs) {
        BrokerHeartbeat heartbeat = (BrokerHeartbeat) pending.command();
        sessions.prolong(heartbeat.brokerId(), heartbeat.brokerEpoch(), nowMs);
    }
}
