package io.ottla.broker.status.activity;

import io.ottla.broker.peer.client.Groups;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the groups of a report, if a broker has too many. The groups that have had members most recently come first.
 * So a group whose consumers have just failed stays, while its lag grows. For use by one thread at a time.
 */
final class ChosenGroups {
    /** For each chosen group, the last round in which it had members; 0 if there was none. */
    private Map<String, Long> activeRounds = Map.of();

    private long round;
    private boolean hasAll = true;

    /** Returns at most {@code countMax} groups, the most important first. */
    List<Groups.Listed> choose(List<Groups.Listed> all, int countMax) {
        round++;
        List<Groups.Listed> chosen = all.stream()
                .filter(group -> group.id().length() <= Activity.GROUP_NAME_CHARS_MAX)
                .sorted(Comparator.comparingLong(this::activeRound).reversed().thenComparing(Groups.Listed::id))
                .limit(countMax)
                .toList();
        Map<String, Long> next = new HashMap<>();
        chosen.forEach(group -> next.put(group.id(), activeRound(group)));
        activeRounds = next;
        hasAll = chosen.size() == all.size();
        return chosen;
    }

    private long activeRound(Groups.Listed group) {
        return group.isEmpty() ? activeRounds.getOrDefault(group.id(), 0L) : round;
    }

    /** False if the last choice has left out a group. */
    boolean hasAll() {
        return hasAll;
    }
}
