package io.ottla.broker.coordinator.group.classic.state;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Chooses the protocol of a new generation. Each member votes for its favourite among the protocols that all members
 * support, and the one with the most votes wins.
 *
 * <p>In a tie, the first name in alphabetical order wins. Kafka's choice depends on the order of a hash table.
 */
public final class ProtocolSelection {
    private ProtocolSelection() {}

    public static String select(Roster roster) {
        Set<String> candidates = roster.commonProtocols();
        Map<String, Integer> votes = new TreeMap<>();
        for (ClassicMember member : roster.members()) {
            votes.merge(favourite(member, candidates), 1, Integer::sum);
        }
        String selected = null;
        for (Map.Entry<String, Integer> entry : votes.entrySet()) {
            if (selected == null || entry.getValue() > votes.get(selected)) {
                selected = entry.getKey();
            }
        }
        if (selected == null) {
            throw new IllegalStateException("a group without members has no protocol");
        }
        return selected;
    }

    private static String favourite(ClassicMember member, Set<String> candidates) {
        for (MemberProtocol protocol : member.protocols()) {
            if (candidates.contains(protocol.name())) {
                return protocol.name();
            }
        }
        throw new IllegalStateException(member.memberId() + " supports none of " + candidates);
    }
}
