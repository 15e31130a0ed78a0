package io.ottla.broker.net.dispatch;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds requests that name one thing again and again. Each mention gets a copy of the thing's state, which {@link
 * ElementCost} cannot foresee. So a small request could fill the heap. Such requests get INVALID_REQUEST.
 */
public final class Repetitions {
    private static final int MENTIONS_MAX = 3;

    private Repetitions() {}

    public static <K extends Comparable<K>> boolean areExcessive(List<K> names) {
        Map<K, Integer> mentions = new HashMap<>();
        for (K name : names) {
            if (mentions.merge(name, 1, Integer::sum) > MENTIONS_MAX) {
                return true;
            }
        }
        return false;
    }
}
