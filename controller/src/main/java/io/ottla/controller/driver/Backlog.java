package io.ottla.controller.driver;

import io.ottla.controller.decide.BrokerHeartbeat;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * The commands that wait for a later turn, since earlier ones have used up the work of this turn. Heartbeats take turns
 * with the other commands, so that neither kind can starve. Owned by the controller's thread.
 */
final class Backlog {
    private final Deque<PendingCommand<?>> heartbeats = new ArrayDeque<>();
    private final Deque<PendingCommand<?>> others = new ArrayDeque<>();
    private boolean wasHeartbeat;

    boolean isEmpty() {
        return heartbeats.isEmpty() && others.isEmpty();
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

    private Deque<PendingCommand<?>> queueOf(PendingCommand<?> pending) {
        return pending.command() instanceof BrokerHeartbeat ? heartbeats : others;
    }

    PendingCommand<?> remove() {
        wasHeartbeat = others.isEmpty() || (!heartbeats.isEmpty() && !wasHeartbeat);
        return wasHeartbeat ? heartbeats.remove() : others.remove();
    }

    /** Keeps the sessions of the waiting heartbeats alive. A broker sends its next heartbeat only after the response. */
    void prolong(BrokerSessions sessions, long nowMs) {
        for (PendingCommand<?> pending : heartbeats) {
            BrokerHeartbeat heartbeat = (BrokerHeartbeat) pending.command();
            sessions.prolong(heartbeat.brokerId(), heartbeat.brokerEpoch(), nowMs);
        }
    }
}
