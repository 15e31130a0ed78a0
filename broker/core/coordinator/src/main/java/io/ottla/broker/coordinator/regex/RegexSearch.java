package io.ottla.broker.coordinator.regex;

import io.ottla.storage.budget.Sender;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;

/**
 * A search for the names that match some regular expressions.
 *
 * @param client the client that the work is charged to
 * @param groupId the group whose topics are searched; empty for the search of a single request
 * @param names must never change. Without names, the search only checks the expressions
 */
public record RegexSearch(Sender client, Optional<String> groupId, List<String> regexes, Collection<String> names) {

    /** The search of a single request. */
    public static RegexSearch of(Sender client, String regex, Collection<String> names) {
        return new RegexSearch(client, Optional.empty(), List.of(regex), names);
    }

    /**
     * The result for one expression.
     *
     * @param names the names that match as a whole
     * @param failure why the expression is invalid, or else why some names could not be matched
     */
    public record Found(SortedSet<String> names, boolean isValid, Optional<String> failure) {}

    /** Gets the outcome on the queue's thread, unless the broker stops first. */
    public interface Listener {
        void found(Map<String, Found> byRegex);

        /** The queue is full, or {@link #found} has thrown. The search may be repeated later. Must not throw. */
        void dropped();
    }
}
