package io.ottla.bench.compare;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One benchmark of a {@link Comparison}.
 *
 * @param name a unique name, under which the results are kept
 * @param when the runs that include it
 * @param step how it is measured
 * @param rows the measures that the table shows. The file of raw values has all measures
 * @param roles the brokers on which it is measured, if the run has them
 * @param base the name of the same case with fewer cores or nodes, or without fsync
 */
record Case(String name, When when, Step step, List<Row> rows, Set<Role> roles, Optional<String> base) {
    /** The runs that include a case. */
    enum When {
        /** Quick runs and full runs. */
        QUICK_TOO,
        /** Full runs only. */
        ALL,
        /** Only runs that select the case by name. For cases that take long. */
        BY_NAME
    }

    /** A case for all brokers. */
    Case(String name, When when, Step step, List<Row> rows) {
        this(name, when, step, rows, EnumSet.allOf(Role.class), Optional.empty());
    }

    Case without(Role role) {
        Set<Role> fewer = EnumSet.copyOf(roles);
        fewer.remove(role);
        return new Case(name, when, step, rows, fewer, base);
    }

    boolean isFor(Role role) {
        return roles.contains(role);
    }

    Case grownFrom(String baseName) {
        return new Case(name, when, step, rows, roles, Optional.of(baseName));
    }

    /** A copy for brokers that see these cores, in a run that begins with {@code first}. */
    Case seeing(Cores cores, Cores first) {
        Optional<String> plainBase = cores.equals(first) ? base : Optional.of(name);
        return new Case(cores.name(name), when, step, rows, roles, plainBase.map(first::name));
    }
}
