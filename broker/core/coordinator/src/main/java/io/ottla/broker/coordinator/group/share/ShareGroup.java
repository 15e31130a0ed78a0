package io.ottla.broker.coordinator.group.share;

import io.ottla.broker.coordinator.group.part.PartitionSet;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The content of a share group's records, and its running job. Only {@link ShareGroups#apply} changes it. */
final class ShareGroup {
    private static final int FIRST_EPOCH = 1;

    private final String groupId;
    private final SortedMap<String, ShareMember> members = new TreeMap<>();
    private final Map<String, PartitionSet> targets = new TreeMap<>();
    private int epoch = FIRST_EPOCH;
    private long topicsHash;
    private int targetEpoch = FIRST_EPOCH;
    private long targetComputedAtMs;
    private StatePartitions states = StatePartitions.NONE;

    /** Not stored. A job that is lost with its coordinator is begun again by a heartbeat, or by the client's retry. */
    private Optional<StateJob> job = Optional.empty();

    private boolean needsCheck;

    ShareGroup(String groupId) {
        this.groupId = groupId;
    }

    String groupId() {
        return groupId;
    }

    int epoch() {
        return epoch;
    }

    /** The hash of the subscribed topics when the epoch was last raised. */
    long topicsHash() {
        return topicsHash;
    }

    /** The group epoch for which the targets were computed. */
    int targetEpoch() {
        return targetEpoch;
    }

    /** The time at which the targets were computed; 0 if there are none. */
    long targetComputedAtMs() {
        return targetComputedAtMs;
    }

    boolean isEmpty() {
        return members.isEmpty();
    }

    /** The name of the group's state in ListGroups and ShareGroupDescribe. */
    String stateName() {
        return isEmpty() ? "Empty" : "Stable";
    }

    /** The members by their ids. */
    SortedMap<String, ShareMember> members() {
        return Collections.unmodifiableSortedMap(members);
    }

    /** The member with this id, or a new one that is not in the group yet. */
    ShareMember memberOrNew(String memberId) {
        return members.containsKey(memberId) ? members.get(memberId) : ShareMember.joining(memberId);
    }

    /** The partitions that a member gets with its next heartbeat. */
    PartitionSet target(String memberId) {
        return targets.getOrDefault(memberId, PartitionSet.EMPTY);
    }

    StatePartitions states() {
        return states;
    }

    Optional<StateJob> job() {
        return job;
    }

    /** True from the loading of the group until a {@link StateJob.Check} succeeds. */
    boolean needsCheck() {
        return needsCheck;
    }

    void setNeedsCheck(boolean isNeeded) {
        needsCheck = isNeeded;
    }

    void setEpoch(int newEpoch, long newTopicsHash) {
        epoch = newEpoch;
        topicsHash = newTopicsHash;
    }

    void setTargetEpoch(int newTargetEpoch, long computedAtMs) {
        targetEpoch = newTargetEpoch;
        targetComputedAtMs = computedAtMs;
    }

    void put(ShareMember member) {
        members.put(member.memberId(), member);
    }

    void remove(String memberId) {
        members.remove(memberId);
    }

    void setTarget(String memberId, PartitionSet target) {
        targets.put(memberId, target);
    }

    void removeTarget(String memberId) {
        targets.remove(memberId);
    }

    void setStates(StatePartitions newStates) {
        states = newStates;
    }

    void setJob(Optional<StateJob> newJob) {
        job = newJob;
    }
}
