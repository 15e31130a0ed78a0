package io.ottla.broker.control.reach;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.Refusal;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells an overload from a fault of the network, for the words of a warning. A network that drops packets delivers at
 * once or never, whereas an overloaded broker answers late, and misses its own timers. Counts in the rounds of the {@link
 * ReachWatch}, whose thread ends them. Any thread may use the rest.
 */
final class Delays {
    /** A delay counts for this long. */
    private static final int ROUNDS_REMEMBERED = Long.SIZE;

    /** One pause, such as a collection of garbage, is no overload. */
    private static final int PAUSES_OF_OVERLOAD = 3;

    /** A probe that has seen so many rounds end has taken at least one whole round. */
    private static final int ROUNDS_OF_LATE_ANSWER = 2;

    /** So many failures without a late answer between them point to the network, even on an overloaded machine. */
    private static final int FAILURES_OF_NETWORK = 3;

    private final Map<Integer, Long> lateRounds = new ConcurrentHashMap<>();
    private final Map<Integer, Integer> failures = new ConcurrentHashMap<>();
    private volatile long round;
    /** A bit for each of the last rounds, which is set if this broker was paused in it. */
    private volatile long pauses;

    private long pausedMs = -1;

    /** @param totalPausedMs the time in which this broker could not run so far */
    void endRound(long totalPausedMs) {
        pauses = (pauses << 1) | (pausedMs >= 0 && totalPausedMs > pausedMs ? 1 : 0);
        pausedMs = totalPausedMs;
        long ended = round;
        round = ended + 1;
        lateRounds.values().removeIf(late -> ended - late >= ROUNDS_REMEMBERED);
    }

    long round() {
        return round;
    }

    /** Notes the outcome of a probe. A small one that times out shows nothing, since both causes do that. */
    void note(int brokerId, Outcome<?> outcome, long sentRound, boolean isLarge) {
        boolean isLate = round - sentRound >= ROUNDS_OF_LATE_ANSWER;
        if (isLate && (outcome instanceof Outcome.Answered<?> || wasAccepted(outcome))) {
            lateRounds.put(brokerId, round);
            failures.remove(brokerId);
        } else if (outcome instanceof Outcome.Refused<?> || (isLarge && outcome instanceof Outcome.TimedOut<?>)) {
            failures.merge(brokerId, 1, (old, one) -> Math.min(old + one, FAILURES_OF_NETWORK));
        }
    }

    /** True if the other machine has accepted the connection, so no firewall is in the way. */
    private static boolean wasAccepted(Outcome<?> outcome) {
        return outcome instanceof Outcome.Refused<?> refused
                && (refused.refusal().cause() == Refusal.Cause.NO_GREETING
                        || refused.refusal().cause() == Refusal.Cause.NO_LOGIN);
    }

    /** Notes that a broker delivers again. */
    void delivered(int brokerId) {
        failures.remove(brokerId);
    }

    boolean isOverloaded() {
        return Long.bitCount(pauses) >= PAUSES_OF_OVERLOAD;
    }

    /** True if an overload of this broker or the other explains the other's silence. */
    boolean explains(int brokerId) {
        return (isOverloaded() || lateRounds.containsKey(brokerId))
                && failures.getOrDefault(brokerId, 0) < FAILURES_OF_NETWORK;
    }
}
