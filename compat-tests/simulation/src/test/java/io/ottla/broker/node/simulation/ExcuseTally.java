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

    /** The runs whose faults may destroy all copies of a record, and those of them that needed an excuse. */
    private int lossy;

    private int lossyExcused;

    /** Adds a run that has passed. */
    void add(Excuses run) {
        seeds++;
        run.steps().forEach(command -> steps.merge(command, 1, Integer::sum));
        unexcused += run.uses().isEmpty() ? 1 : 0;
        if (run.allows(Excuse.LAST_COPY_DAMAGED)) {
            lossy++;
            lossyExcused += run.uses().isEmpty() ? 0 : 1;
        }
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
        System.out.printf("%d of the %d seeds that may destroy all copies needed one%n", lossyExcused, lossy);
        for (Excuse excuse : Excuse.values()) {
            System.out.printf(
                    "  %-28s %5d uses in %4d seeds%n",
                    excuse, uses.getOrDefault(excuse, 0), users.getOrDefault(excuse, 0));
        }
        System.out.println("  commands of the operator: " + steps);
    }
}
