package io.ottla.compat.generated;

import io.ottla.compat.generated.Comparison.Outcome;
import io.ottla.compat.generated.Comparison.Pace;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * Runs sequences, and prints the shortest example of each kind of difference.
 *
 * <p>Both brokers do some of their work after the response, and a step may overtake that work in only one of them. So a
 * difference counts if it shows again in two patient runs. The others are counted as races.
 */
final class Search {
    private static final int CONFIRMATIONS = 2;
    private static final int DRAWS_OF_IDS = 24;

    private final Set<String> kinds = new LinkedHashSet<>();
    private final Map<String, Integer> races = new TreeMap<>();
    private long requests;

    /**
     * Runs a generated sequence, whose requests count.
     *
     * @param origin tells how to get this sequence again
     */
    void run(Comparison comparison, Sequence sequence, String origin) {
        Outcome outcome = comparison.run(sequence, Pace.QUICK);
        requests += outcome.compared();
        examine(comparison, sequence, outcome, origin);
    }

    void replay(Comparison comparison, Sequence stored, String name) {
        examine(comparison, stored, comparison.run(stored, Pace.QUICK), name);
    }

    private void examine(Comparison comparison, Sequence sequence, Outcome outcome, String origin) {
        Difference found = outcome.difference().orElse(null);
        if (found == null || kinds.contains(found.kind())) {
            return;
        }
        if (mayBeChance(comparison, sequence.with(found.steps()))) {
            races.merge(found.kind(), 1, Integer::sum);
            return;
        }
        Optional<Difference> again =
                comparison.run(sequence.with(found.steps()), Pace.QUICK).difference();
        Optional<Difference> confirmed = again.map(first -> Reduction.of(
                        first,
                        steps ->
                                comparison.run(sequence.with(steps), Pace.QUICK).difference()))
                .flatMap(shortest -> confirm(comparison, sequence.with(shortest.steps())))
                .or(() -> confirm(comparison, sequence.with(found.steps())));
        if (confirmed.isEmpty()) {
            races.merge(found.kind(), 1, Integer::sum);
        } else if (kinds.add(confirmed.get().kind())) {
            System.out.println(origin + ": " + confirmed.get());
        }
    }

    /**
     * A classic group gives its members random ids, and chooses its next leader by these ids. So the difference of a
     * sequence with JoinGroup counts only if the clusters never agree.
     */
    private static boolean mayBeChance(Comparison comparison, Sequence sequence) {
        return sequence.steps().stream().anyMatch(step -> step.api() == ApiKeys.JOIN_GROUP)
                && IntStream.range(0, DRAWS_OF_IDS)
                        .anyMatch(draw -> comparison
                                .run(sequence, Pace.QUICK)
                                .difference()
                                .isEmpty());
    }

    private static Optional<Difference> confirm(Comparison comparison, Sequence sequence) {
        Optional<Difference> difference = comparison.run(sequence, Pace.PATIENT).difference();
        for (int runs = 1; runs < CONFIRMATIONS && difference.isPresent(); runs++) {
            difference = comparison.run(sequence, Pace.PATIENT).difference();
        }
        return difference;
    }

    long requests() {
        return requests;
    }

    List<String> kindsOfDifference() {
        return List.copyOf(kinds);
    }

    String summary() {
        int raceCount = races.values().stream().mapToInt(Integer::intValue).sum();
        return "compared " + requests + " requests: " + kinds.size() + " kinds of difference, and " + raceCount
                + " races " + races;
    }
}
