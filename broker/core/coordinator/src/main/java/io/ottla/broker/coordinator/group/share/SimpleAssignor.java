package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The assignor {@code simple}. Topics with the same subscribers form a pool. Each partition of a pool has the same
 * number of seats, just enough for all subscribers to get one. The members' numbers of seats differ by one at most, and
 * members keep their former seats as far as possible.
 *
 * <pre>
 *   2 members, 3 partitions:  1 seat each     a: 0 1   b: 2
 *   3 members, 2 partitions:  2 seats each    a: 0 1   b: 0   c: 1
 * </pre>
 */
final class SimpleAssignor {
    static final String NAME = "simple";

    /** The number of free seats of each partition that has some. */
    private final Map<Partition, Integer> free = new LinkedHashMap<>();

    private final Map<String, Set<Partition>> seats = new LinkedHashMap<>();
    private final int seatsMin;

    /** The number of members that may still get one seat more than {@link #seatsMin}. */
    private int extras;

    private record Partition(Uuid topic, int index) {}

    /** @param former the member's last target */
    record Member(String id, Predicate<Uuid> subscribesTo, PartitionSet former) {}

    private SimpleAssignor(List<Member> members, PartitionSet pool) {
        int seatsOfPartition = Math.ceilDiv(members.size(), pool.size());
        listOf(pool).forEach(partition -> free.put(partition, seatsOfPartition));
        members.forEach(member -> seats.put(member.id(), new LinkedHashSet<>()));
        seatsMin = seatsOfPartition * pool.size() / members.size();
        extras = seatsOfPartition * pool.size() % members.size();
    }

    /** The new target of each member. Each of the partitions must have a subscriber. */
    static Map<String, PartitionSet> assign(List<Member> members, PartitionSet partitions) {
        Map<List<Member>, PartitionSet.Builder> pools = new LinkedHashMap<>();
        for (Uuid topic : partitions.topics()) {
            List<Member> subscribers = members.stream()
                    .filter(member -> member.subscribesTo().test(topic))
                    .toList();
            pools.computeIfAbsent(subscribers, first -> new PartitionSet.Builder())
                    .addAll(topic, partitions.of(topic));
        }
        Map<String, PartitionSet> targets = new TreeMap<>();
        members.forEach(member -> targets.put(member.id(), PartitionSet.EMPTY));
        pools.forEach((subscribers, pool) -> new SimpleAssignor(subscribers, pool.build()).seat(subscribers, targets));
        return targets;
    }

    private void seat(List<Member> members, Map<String, PartitionSet> targets) {
        members.forEach(member -> take(member, listOf(member.former()), seatsMin));
        members.forEach(member -> takeExtra(member, listOf(member.former())));
        members.forEach(member -> take(member, free.keySet(), seatsMin));
        members.forEach(member -> takeExtra(member, free.keySet()));
        seats.forEach((memberId, taken) -> {
            PartitionSet.Builder target = new PartitionSet.Builder();
            taken.forEach(partition -> target.add(partition.topic(), partition.index()));
            targets.merge(memberId, target.build(), PartitionSet::plus);
        });
    }

    private void takeExtra(Member member, Collection<Partition> candidates) {
        if (extras > 0 && seats.get(member.id()).size() == seatsMin) {
            extras -= take(member, candidates, seatsMin + 1);
        }
    }

    /** Gives the member free seats until it has {@code limit}. Returns how many it got. */
    private int take(Member member, Collection<Partition> candidates, int limit) {
        Set<Partition> own = seats.get(member.id());
        List<Partition> taken = candidates.stream()
                .filter(partition -> free.containsKey(partition) && !own.contains(partition))
                .limit(Math.max(0, limit - own.size()))
                .toList();
        own.addAll(taken);
        taken.forEach(partition -> free.compute(partition, (same, count) -> count == 1 ? null : count - 1));
        return taken.size();
    }

    private static List<Partition> listOf(PartitionSet partitions) {
        List<Partition> list = new ArrayList<>();
        partitions.forEach((topic, index) -> list.add(new Partition(topic, index)));
        return list;
    }
}
