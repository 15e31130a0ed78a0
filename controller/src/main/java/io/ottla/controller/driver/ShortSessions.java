package io.ottla.controller.driver;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Decides when three seconds of silence are enough to fence a broker. A wrong fence reloads coordinators and can lose
 * records that were written with {@code acks=1}. So the fault must clearly lie with the one broker:
 *
 * <ul>
 *   <li>Heartbeats of other brokers have arrived all the while. If all are silent, the cause is more likely the
 *       controller's network, or a slow commit: a broker sends its next heartbeat only after the answer to the last.
 *   <li>It answers no other broker either. Otherwise only its way to the controller is broken, and it still serves.
 *   <li>No other broker is away for its silence, unless that began over a minute ago.
 * </ul>
 *
 * <p>Otherwise a session has its full length. Owned by {@link BrokerSessions}.
 */
final class ShortSessions {
    static final long TIMEOUT_MS = 3_000;

    /** After this time without any heartbeat, the controller suspects itself. */
    private static final long GAP_MS = 1_500;

    private static final long BETWEEN_FENCES_MS = 60_000;

    /** The time of the last heartbeat of any broker. */
    private long heardMs;

    /** Heartbeats have arrived without a gap since this time. */
    private long hearingSinceMs;

    private int lastFencedId;
    private long nextFenceMs;

    /** The last heartbeat of each broker, by its id. */
    private final Map<Integer, Witness> witnesses = new TreeMap<>();

    private record Witness(Set<Integer> answering, long heardMs) {}

    /** The controller has just been elected, which shows that it hears other nodes. */
    void activate(long nowMs) {
        heardMs = nowMs;
        hearingSinceMs = nowMs - TIMEOUT_MS;
        nextFenceMs = nowMs;
    }

    void heard(int brokerId, long nowMs) {
        if (nowMs - heardMs > GAP_MS) {
            hearingSinceMs = nowMs;
        }
        heardMs = nowMs;
        if (brokerId == lastFencedId) {
            nextFenceMs = Math.min(nextFenceMs, nowMs);
        }
    }

    long heardMs() {
        return heardMs;
    }

    void witnessed(int brokerId, Set<Integer> answering, long nowMs) {
        witnesses.put(brokerId, new Witness(answering, nowMs));
    }

    /** True if another broker says that this one answers. Its word counts until it has gone silent itself. */
    boolean isWitnessed(int brokerId) {
        return witnesses.values().stream()
                .anyMatch(witness -> heardMs - witness.heardMs() <= TIMEOUT_MS
                        && witness.answering().contains(brokerId));
    }

    void fenced(int brokerId, long nowMs) {
        lastFencedId = brokerId;
        nextFenceMs = nowMs + BETWEEN_FENCES_MS;
    }

    /** The last moment of a short session; {@link Long#MAX_VALUE} until the heartbeats of others have come close to it. */
    long endMs(int brokerId, long silentSinceMs) {
        long endMs = Math.max(Math.max(silentSinceMs, hearingSinceMs) + TIMEOUT_MS, nextFenceMs);
        return endMs - heardMs <= GAP_MS && !isWitnessed(brokerId) ? endMs : Long.MAX_VALUE;
    }

    void clockWasSet(long byMs) {
        heardMs += byMs;
        hearingSinceMs += byMs;
        nextFenceMs += byMs;
        witnesses.replaceAll((id, witness) -> new Witness(witness.answering(), witness.heardMs() + byMs));
    }
}
