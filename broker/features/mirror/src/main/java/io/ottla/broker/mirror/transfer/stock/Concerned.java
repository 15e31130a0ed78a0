package io.ottla.broker.mirror.transfer.stock;

import java.util.Collection;
import java.util.Collections;
import java.util.List;

/** Lists the mirrors whose promotion a finding concerns. The list is bounded, or a stock would grow with the square of the topics. */
public final class Concerned {
    /** A finding that concerns more mirrors counts for all. */
    public static final int NAMED_MAX = 50;

    /** No topic can have this name. */
    private static final List<String> ALL = List.of("*");

    private Concerned() {}

    public static List<String> of(Collection<String> mirrors) {
        return mirrors.size() > NAMED_MAX ? ALL : List.copyOf(mirrors);
    }

    static boolean isAnyOf(Collection<String> some, List<String> concerned) {
        return concerned.equals(ALL) || !Collections.disjoint(some, concerned);
    }
}
