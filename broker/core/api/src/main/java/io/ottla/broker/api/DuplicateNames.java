package io.ottla.broker.api;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the names that a request lists more than once, which is an error. Names keep the order of the request. An
 * instance serves one request.
 */
public final class DuplicateNames<T> {
    private final Map<T, Integer> mentions = new LinkedHashMap<>();

    public void add(T named) {
        mentions.merge(named, 1, Integer::sum);
    }

    public boolean isRepeated(T named) {
        return mentions.getOrDefault(named, 0) > 1;
    }

    public List<T> once() {
        return mentions.keySet().stream().filter(named -> !isRepeated(named)).toList();
    }

    public List<T> repeated() {
        return mentions.keySet().stream().filter(this::isRepeated).toList();
    }
}
