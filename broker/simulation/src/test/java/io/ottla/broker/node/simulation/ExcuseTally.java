package io.ottla.broker.node.simulation;

import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/** Sums up the {@link Excuses} of a sweep, and prints them at its end. */
final class ExcuseTally implements AutoCloseable {
    private final Map<Excuse, Integer> uses = new EnumMap<>(Excuse.class);
    private final Map<Excuse, Integer> users = new EnumMap<>(Excuse.class);
    private final Map<String, Integer> steps = new TreeMap<>();
    private int seeds;
    private int unexcused;

    /** Adds a run that has passed. */
    void add(Excuses run) {
        seeds++;
        run.steps().forEach(command -> steps.merge(command, 1, Integer::sum));
        unexcused += run.uses().isEmpty() ? 1 : 0;
        run.uses().forEach((excuse, count) -> {
            uses.merge(excuse, count, Integer::sum);
            users.merge(excuse, 1, Integer::sum);
        });
    }

    /** The share of the runs that needed no excuse, from 0 to 1. */
    double unexcusedShare() {
        return unexcused / (double) seeds;
    }

    @Override
    public void close() {
        System.out.printf("%d of %d passed seeds needed no excuse%n", unexcused, seeds);
        for (Excuse excuse : Excuse.values()) {
            System.out.printf(
                    "  %-28s %5d uses in %4d seeds%n",
                    excuse, uses.getOrDefault(excuse, 0), users.getOrDefault(excuse, 0));
        }
        System.out.println("  commands of the operator: " + steps);
    }
}
