package io.ottla.broker.coordinator.group.classic;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.wire.record.group.GroupMetadataValue;
import io.ottla.wire.record.group.GroupMetadataValue.MemberMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the assignments of a simulated group. In each generation, every partition must have exactly one owner, and the
 * assignment must not change. Members must be told the assignment that is in the log. Generations must never decrease.
 * Owned by one {@link ClassicGroupSimulation}.
 */
final class AssignmentHistory {
    static final int PARTITIONS = 7;

    private final Map<Integer, Map<String, String>> byGeneration = new HashMap<>();
    private int lastGeneration;

    /**
     * Assigns the partitions to the members in turn. Returns each member's partitions as text, such as {@code 0,3,6,}.
     */
    static Map<String, String> assign(List<String> memberIds) {
        Map<String, String> assigned = new TreeMap<>();
        memberIds.forEach(id -> assigned.put(id, ""));
        for (int partition = 0; partition < PARTITIONS; partition++) {
            assigned.merge(memberIds.get(partition % memberIds.size()), partition + ",", String::concat);
        }
        return assigned;
    }

    void happened(GroupEvent event) {
        if (!(event instanceof GroupEvent.Stored stored)
                || stored.stored().value().isEmpty()) {
            return;
        }
        GroupMetadataValue value =
                (GroupMetadataValue) stored.stored().value().get().message();
        assertThat(value.generation()).as("generation").isGreaterThanOrEqualTo(lastGeneration);
        lastGeneration = value.generation();
        if (!value.members().isEmpty()) {
            checkOwners(value);
            Map<String, String> byPlace = new TreeMap<>();
            value.members().forEach(member -> byPlace.put(place(member), TestMember.text(member.assignment())));
            Map<String, String> before = byGeneration.putIfAbsent(value.generation(), byPlace);
            assertThat(before == null || before.equals(byPlace))
                    .as("generation " + value.generation() + " had " + before + " and has " + byPlace)
                    .isTrue();
        }
    }

    /** The instance id of a static member, which stays the same after a restart; the member id of other members. */
    private static String place(MemberMetadata member) {
        return Optional.ofNullable(member.groupInstanceId()).orElse(member.memberId());
    }

    private static void checkOwners(GroupMetadataValue value) {
        Set<String> owned = new HashSet<>();
        List<String> all = new ArrayList<>();
        for (MemberMetadata member : value.members()) {
            for (String partition : TestMember.text(member.assignment()).split(",", -1)) {
                if (!partition.isEmpty()) {
                    all.add(partition);
                    assertThat(owned.add(partition))
                            .as("partition " + partition + " has one owner in " + value)
                            .isTrue();
                }
            }
        }
        assertThat(all).as("every partition has an owner in " + value).hasSize(PARTITIONS);
    }

    /** Checks that a member was told the assignment that is in the log. */
    void told(TestMember member, String assignment) {
        String place = Optional.ofNullable(member.instanceId).orElse(member.memberId);
        assertThat(byGeneration.getOrDefault(member.generationId, Map.of()).get(place))
                .as("assignment of " + member.memberId + " in generation " + member.generationId)
                .isEqualTo(assignment);
    }
}
