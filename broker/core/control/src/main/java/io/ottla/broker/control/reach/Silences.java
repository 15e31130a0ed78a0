package io.ottla.broker.control.reach;

import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Counts the rounds in which each of the other active brokers has not delivered. It counts no time, so a pause of
 * this process is held against nobody. A pure core, owned by the {@link ReachWatch}.
 */
final class Silences {
    static final int ROUNDS_UNTIL_UNREACHED = 10;

    /** A follower's fetch waits for less than this, even on an idle lane. */
    private static final int ROUNDS_UNTIL_PROBE = 3;

    /** Outlasts the timeout of a probe, by which links that heal together may seem to differ. */
    private static final int ROUNDS_UNTIL_STEADY = 7;

    private final SortedMap<Integer, Silence> silences = new TreeMap<>();

    /** @param unsteadyRounds the rounds for which the broker has yet to answer, since it has missed a probe */
    private record Silence(long brokerEpoch, int rounds, int unsteadyRounds) {
        Silence next(boolean hasDelivered) {
            int silent = hasDelivered ? 0 : Math.min(rounds + 1, ROUNDS_UNTIL_UNREACHED);
            return new Silence(
                    brokerEpoch,
                    silent,
                    silent > ROUNDS_UNTIL_PROBE ? ROUNDS_UNTIL_STEADY : Math.max(0, unsteadyRounds - 1));
        }
    }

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
            boolean isHeard = hasDelivered.test(id);
            silences.put(
                    id, last != null && last.brokerEpoch() == epoch ? last.next(isHeard) : new Silence(epoch, 0, 0));
        });
    }

    boolean needsProbe(int brokerId) {
        return silences.get(brokerId).rounds() >= ROUNDS_UNTIL_PROBE;
    }

    /** The epochs of the brokers that count as unreachable, by their ids. */
    SortedMap<Integer, Long> unreached() {
        return epochsOf(silence -> silence.rounds() == ROUNDS_UNTIL_UNREACHED);
    }

    /**
     * The unreachable brokers, and with them all that have lately missed a probe. A fault of all links begins and ends
     * at a slightly different time for each, and must not look like the fault of one broker meanwhile.
     */
    SortedMap<Integer, Long> missed() {
        boolean missesAny = !unreached().isEmpty();
        return epochsOf(silence -> missesAny && silence.unsteadyRounds() > 0);
    }

    /** The ids of the brokers that deliver, or are just getting their first probe. */
    Set<Integer> answering() {
        return epochsOf(silence -> silence.rounds() <= ROUNDS_UNTIL_PROBE).keySet();
    }

    private SortedMap<Integer, Long> epochsOf(Predicate<Silence> isChosen) {
        SortedMap<Integer, Long> epochs = new TreeMap<>();
        silences.forEach((id, silence) -> {
            if (isChosen.test(silence)) {
                epochs.put(id, silence.brokerEpoch());
            }
        });
        return epochs;
    }
}
