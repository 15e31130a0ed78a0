package io.ottla.bench.compare;

import java.util.List;
import java.util.function.Predicate;

/**
 * Benchmark cases that share their brokers.
 *
 * @param rounds the number of rounds in a full run
 * @param stages the cases. A stage has all its rounds before the next one begins. In a round, its cases run on one
 *     broker, and then on the next
 */
record Family(String name, int rounds, List<List<Case>> stages) {
    /** A family with one stage. */
    static Family of(String name, int rounds, List<Case> cases) {
        return new Family(name, rounds, List.of(cases));
    }

    List<Case> cases() {
        return stages.stream().flatMap(List::stream).toList();
    }

    /** A copy with only the wanted cases, and no empty stage. */
    Family only(Predicate<Case> isWanted) {
        return new Family(
                name,
                rounds,
                stages.stream()
                        .map(stage -> stage.stream().filter(isWanted).toList())
                        .filter(stage -> !stage.isEmpty())
                        .toList());
    }

    /** A copy in which no case is measured on this broker. */
    Family without(Role role) {
        return new Family(
                name,
                rounds,
                stages.stream()
                        .map(stage ->
                                stage.stream().map(one -> one.without(role)).toList())
                        .toList());
    }

    /** True if this broker has a case in a later stage than the one with this index. */
    boolean needsAfter(int stage, Role role) {
        return stages.stream().skip(stage + 1L).flatMap(List::stream).anyMatch(one -> one.isFor(role));
    }
}
