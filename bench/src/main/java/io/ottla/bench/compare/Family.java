package io.ottla.bench.compare;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Benchmark cases that share their brokers.
 *
 * @param rounds the number of rounds in a full run
 * @param stages the cases. A stage has all its rounds before the next one begins. In a round, its cases run on one
 *     broker, and then on the next
 */
record Family(String name, int rounds, List<List<Case>> stages, Order order, Cores cores) {
    /** The order of the brokers' rounds. */
    enum Order {
        /** A B A B: a change of the machine's speed meets all brokers alike. */
        IN_TURNS,
        /** A A B B: the nodes of one broker have ended when those of the next one start. */
        ALONE
    }

    Family(String name, int rounds, List<List<Case>> stages) {
        this(name, rounds, stages, Order.IN_TURNS, Cores.REAL);
    }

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
                        .toList(),
                order,
                cores);
    }

    /** A copy in which no case is measured on this broker. */
    Family without(Role role) {
        return new Family(name, rounds, changed(one -> one.without(role)), order, cores);
    }

    /**
     * A copy for each number of cores. A family whose cases have a base gets only the first number, so that a case differs
     * from its base in one thing.
     */
    List<Family> seeing(List<Cores> numbers) {
        boolean hasBase = cases().stream().anyMatch(one -> one.base().isPresent());
        return numbers.stream()
                .limit(hasBase ? 1 : numbers.size())
                .map(seen -> new Family(
                        seen.name(name), rounds, changed(one -> one.seeing(seen, numbers.getFirst())), order, seen))
                .toList();
    }

    private List<List<Case>> changed(UnaryOperator<Case> change) {
        return stages.stream().map(stage -> stage.stream().map(change).toList()).toList();
    }

    /** True if this broker has a case in a later stage than the one with this index. */
    boolean needsAfter(int stage, Role role) {
        return stages.stream().skip(stage + 1L).flatMap(List::stream).anyMatch(one -> one.isFor(role));
    }
}
