package io.ottla.broker.coordinator.group.consumer.state;

import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.wire.io.Uuid;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of a consumer group: the content of its records, and counts over its members. Only
 * {@link ConsumerGroups#apply} changes it.
 */
public final class ConsumerGroup {
    /** The epoch until the first record sets one. */
    private static final int FIRST_EPOCH = 1;

    private final String groupId;
    private final TreeMap<String, ConsumerMember> members = new TreeMap<>();
    private final TreeMap<String, String> memberIdsByInstance = new TreeMap<>();
    /** The target assignment: the partitions that each member will have after the rebalance. */
    private final TreeMap<String, PartitionSet> targets = new TreeMap<>();

    private final TreeMap<String, Integer> assignors = new TreeMap<>();
    private final PartitionOwners owners = new PartitionOwners();
    private final Subscriptions subscriptions = new Subscriptions();
    private final ClassicMembers classicMembers = new ClassicMembers();
    private int epoch = FIRST_EPOCH;
    private long topicsHash;
    private int targetEpoch;
    /** The time at which the target was computed. In an empty group, the time at which the last member left. */
    private long targetComputedAtMs;

    private boolean hasLegacyTopics;

    /** The time to compare the topics with {@link #topicsHash} again. Not stored. */
    private long topicsDueMs;

    /** The members of the classic protocol that were told to join again and have not done so yet. Not stored. */
    private final TreeSet<String> awaitedToJoin = new TreeSet<>();

    public ConsumerGroup(String groupId) {
        this.groupId = groupId;
    }

    public String groupId() {
        return groupId;
    }

    public int epoch() {
        return epoch;
    }

    /** The hash of the subscribed topics when the epoch was last raised. */
    public long topicsHash() {
        return topicsHash;
    }

    /** The group epoch for which the target was computed. */
    public int targetEpoch() {
        return targetEpoch;
    }

    /** The time at which the target was computed; 0 if it is unknown, or if the group has no members. */
    public long targetComputedAtMs() {
        return isEmpty() ? 0 : targetComputedAtMs;
    }

    /** The time at which the last member left; 0 if it is unknown, or if the group has members. */
    public long emptySinceMs() {
        return isEmpty() ? targetComputedAtMs : 0;
    }

    /** Tells if the log has a record of the group's topics, as written by Kafka up to 4.0. */
    public boolean hasLegacyTopics() {
        return hasLegacyTopics;
    }

    /**
     * Tells if the member belongs to the group or may be added. A static member that restarts takes its own place.
     *
     * @param instanceId null for a dynamic member
     */
    public boolean hasRoomFor(String memberId, String instanceId, int maxSize) {
        return size() < maxSize
                || member(memberId).isPresent()
                || (instanceId != null && staticMember(instanceId).isPresent());
    }

    public boolean isEmpty() {
        return members.isEmpty();
    }

    public int size() {
        return members.size();
    }

    public Collection<ConsumerMember> members() {
        return Collections.unmodifiableCollection(members.values());
    }

    public Optional<ConsumerMember> member(String memberId) {
        return Optional.ofNullable(members.get(memberId));
    }

    public Optional<ConsumerMember> staticMember(String instanceId) {
        return Optional.ofNullable(memberIdsByInstance.get(instanceId)).map(members::get);
    }

    public PartitionSet target(String memberId) {
        return targets.getOrDefault(memberId, PartitionSet.EMPTY);
    }

    public Map<String, PartitionSet> targets() {
        return Collections.unmodifiableMap(targets);
    }

    /** The member that holds the partition. A member that was told to give it up holds it until it has done so. */
    public Optional<String> owner(Uuid topic, int partition) {
        return owners.owner(topic, partition);
    }

    public Subscriptions subscriptions() {
        return subscriptions;
    }

    public ClassicMembers classicMembers() {
        return classicMembers;
    }

    /** The assignor that most members prefer, in a tie the first by name; empty if no member has a preference. */
    public Optional<String> preferredAssignor() {
        return mostPreferred(assignors);
    }

    /** The preferred assignor if a member changed from {@code before} to {@code after}. */
    public Optional<String> preferredAssignor(MemberMetadata before, MemberMetadata after) {
        TreeMap<String, Integer> counts = new TreeMap<>(assignors);
        countAssignors(counts, before, after);
        return mostPreferred(counts);
    }

    private static Optional<String> mostPreferred(SortedMap<String, Integer> counts) {
        String preferred = null;
        for (Map.Entry<String, Integer> assignor : counts.entrySet()) {
            if (preferred == null || assignor.getValue() > counts.get(preferred)) {
                preferred = assignor.getKey();
            }
        }
        return Optional.ofNullable(preferred);
    }

    private static void countAssignors(Map<String, Integer> counts, MemberMetadata before, MemberMetadata after) {
        before.serverAssignor().ifPresent(name -> counts.merge(name, -1, ConsumerGroup::sumOrNothing));
        after.serverAssignor().ifPresent(name -> counts.merge(name, 1, ConsumerGroup::sumOrNothing));
    }

    private static Integer sumOrNothing(int count, int by) {
        int sum = count + by;
        return sum == 0 ? null : sum;
    }

    public GroupState state() {
        if (members.isEmpty()) {
            return GroupState.EMPTY;
        }
        if (epoch > targetEpoch) {
            return GroupState.ASSIGNING;
        }
        boolean reconciled =
                members.values().stream().allMatch(member -> member.current().isReconciledTo(targetEpoch));
        return reconciled ? GroupState.STABLE : GroupState.RECONCILING;
    }

    public boolean topicsAreDue(long nowMs) {
        return nowMs >= topicsDueMs;
    }

    public boolean isAwaitedToJoin(String memberId) {
        return awaitedToJoin.contains(memberId);
    }

    void toldToJoin(String memberId) {
        awaitedToJoin.add(memberId);
    }

    void joinedAgain(String memberId) {
        awaitedToJoin.remove(memberId);
    }

    void setEpoch(int newEpoch, long newTopicsHash) {
        epoch = newEpoch;
        topicsHash = newTopicsHash;
    }

    void setTargetEpoch(int newTargetEpoch, long newComputedAtMs) {
        targetEpoch = newTargetEpoch;
        targetComputedAtMs = newComputedAtMs;
    }

    void setLegacyTopics(boolean present) {
        hasLegacyTopics = present;
    }

    void setTopicsDue(long newTopicsDueMs) {
        topicsDueMs = newTopicsDueMs;
    }

    void put(ConsumerMember member) {
        ConsumerMember former = members.put(member.memberId(), member);
        if (former != null) {
            owners.release(former.memberId(), former.current().all());
        }
        MemberMetadata before = former == null ? MemberMetadata.NOTHING : former.metadata();
        countMetadata(before, member.metadata());
        member.metadata().instanceId().ifPresent(instance -> memberIdsByInstance.put(instance, member.memberId()));
        owners.take(member.memberId(), member.current().all());
    }

    void remove(String memberId) {
        ConsumerMember former = members.remove(memberId);
        awaitedToJoin.remove(memberId);
        if (former != null) {
            owners.release(memberId, former.current().all());
            countMetadata(former.metadata(), MemberMetadata.NOTHING);
            former.metadata().instanceId().ifPresent(instance -> memberIdsByInstance.remove(instance, memberId));
        }
    }

    private void countMetadata(MemberMetadata before, MemberMetadata after) {
        if (before != after) {
            subscriptions.change(before, after);
            countAssignors(assignors, before, after);
            classicMembers.change(before, after);
        }
    }

    void setTarget(String memberId, PartitionSet partitions) {
        targets.put(memberId, partitions);
    }

    void removeTarget(String memberId) {
        targets.remove(memberId);
    }

    /** The stored part of the state, as text. Tests compare a live group with a replayed one. */
    String stored() {
        return ("epoch %d hash %d target %d at %d legacy %b members %s instances %s targets %s owners %s"
                        + " wanted %s classic %s")
                .formatted(
                        epoch,
                        topicsHash,
                        targetEpoch,
                        targetComputedAtMs,
                        hasLegacyTopics,
                        members,
                        memberIdsByInstance,
                        targets,
                        owners,
                        subscriptions,
                        classicMembers);
    }
}
