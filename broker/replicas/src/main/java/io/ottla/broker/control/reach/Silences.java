package io.ottla.broker.control.reach;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Counts the rounds in which each of the other active brokers has not delivered. It counts no time, so a pause of
 * this process is held against nobody. A pure core, owned by the {@link ReachWatch}.
 */
final class Silences {
    static final int ROUNDS_UNTIL_UNREACHED = 10;

    /** A follower's fetch waits for less than this, even on an idle lane. */
    private static final int ROUNDS_UNTIL_PROBE = 3;

    private final SortedMap<Integer, Silence> silences = new TreeMap<>();

    private record Silence(long brokerEpoch, int rounds) {}

    /**
     * Ends a round. A broker that has just become active begins without silence.
     *
     * @param active the epochs of the other active brokers, by their ids
     * @param hasDelivered takes the id of a broker, and is called once for each
     */
    void endRound(Map<Integer, Long> active, IntPredicate hasDelivered) {
        silences.keySet().retainAll(active.keySet());
        active.forEach((id, epoch) -> {
            Silence last = silences.get(id);
            boolean goesOn = !hasDelivered.test(id) && last != null && last.brokerEpoch() == epoch;
            silences.put(id, new Silence(epoch, goesOn ? Math.min(last.rounds() + 1, ROUNDS_UNTIL_UNREACHED) : 0));
        });
    }

    boolean needsProbe(int brokerId) {
        return silences.get(brokerId).rounds() >= ROUNDS_UNTIL_PROBE;
    }

    /** The epochs of the brokers that count as unreachable, by their ids. */
    SortedMap<Integer, Long> unreached() {
        SortedMap<Integer, Long> unreached = new TreeMap<>();
        silences.forEach((id, silence) -> {
            if (silence.rounds() == ROUNDS_UNTIL_UNREACHED) {
                unreached.put(id, silence.brokerEpoch());
            }
        });
        return unreached;
    }
}
