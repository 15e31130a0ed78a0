package io.ottla.broker.console;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tells which members last joined or left a group. This explains most rebalances. Kafka's protocol has no request for
 * past changes, so the console notes the changes itself. It sees only changes that happen while it is open. For use by
 * one thread.
 */
final class Memberships {
    private static final int NAMED_MAX = 3;

    private Map<String, Map<String, String>> before = Map.of();
    private final Map<String, String> changes = new HashMap<>();

    /** Notes which members have changed since the last call. Forgets the changes of groups that are not given. */
    void compare(long nowMs, Collection<Snapshot.Group> groups) {
        Map<String, Map<String, String>> now = new HashMap<>();
        for (Snapshot.Group group : groups) {
            if (group.members() == null) {
                continue;
            }
            Map<String, String> members = new TreeMap<>();
            group.members().forEach(member -> members.put(member.id(), member.clientId()));
            now.put(group.name(), members.isEmpty() ? Map.of() : members);
            Map<String, String> earlier = before.get(group.name());
            if (earlier != null && !earlier.keySet().equals(members.keySet())) {
                changes.put(group.name(), change(earlier, members) + " at " + time(nowMs));
            }
        }
        changes.keySet().retainAll(now.keySet());
        before = now;
    }

    /** The last change, such as {@code billing-2 left at 2026-03-01T12:00:00Z}; empty if none is known. */
    String lastChange(String group) {
        return changes.getOrDefault(group, "");
    }

    private static String change(Map<String, String> before, Map<String, String> now) {
        List<String> parts = new ArrayList<>();
        addTo(parts, without(now, before), " joined");
        addTo(parts, without(before, now), " left");
        return String.join(", ", parts);
    }

    private static List<String> without(Map<String, String> members, Map<String, String> others) {
        return members.entrySet().stream()
                .filter(member -> !others.containsKey(member.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    private static void addTo(List<String> parts, List<String> clients, String what) {
        if (clients.size() > NAMED_MAX) {
            parts.add(clients.size() + " members" + what);
        } else if (!clients.isEmpty()) {
            parts.add(String.join(" and ", clients) + what);
        }
    }

    private static String time(long nowMs) {
        return Instant.ofEpochMilli(nowMs).truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
