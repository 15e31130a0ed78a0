package io.ottla.broker.coordinator.regex;

import java.util.Map;

/** For tests: keeps the outcome of a search. */
final class SearchOutcome implements RegexSearch.Listener {
    Map<String, RegexSearch.Found> found = Map.of();
    boolean isDropped;

    @Override
    public void found(Map<String, RegexSearch.Found> byRegex) {
        found = byRegex;
    }

    @Override
    public void dropped() {
        isDropped = true;
    }

    boolean isFound() {
        return !found.isEmpty();
    }
}
