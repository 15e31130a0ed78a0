package io.ottla.broker.coordinator.group.classic.state;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroup.Standing;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember.Identity;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember.Progress;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember.Timeouts;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.wire.record.group.GroupMetadataKey;
import io.ottla.wire.record.group.GroupMetadataValue;
import io.ottla.wire.record.group.GroupMetadataValue.MemberMetadata;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.pcollections.PSet;

/**
 * Converts classic groups to and from Kafka's {@code GroupMetadata} records. A record holds the group's generation and
 * its members. Protocols that the group has not chosen are left out.
 */
public final class ClassicGroupRecords {
    /** Kafka writes the same version. All releases of Kafka since 2.3 can read it. */
    static final int VALUE_VERSION = 3;

    private static final long NO_TIME = -1;
    private static final int NO_TIMEOUT = -1;

    private ClassicGroupRecords() {}

    /** The record of a new group without members. */
    public static GroupEvent.Stored created(String groupId, long nowMs) {
        return stored(groupId, value(Generation.NONE, OptionalLong.of(nowMs)));
    }

    /** The record of a new generation without members. */
    public static GroupEvent.Stored emptied(ClassicGroup group, long nowMs) {
        Generation empty = group.generation().next(Optional.empty(), Optional.empty());
        return stored(group.groupId(), value(empty, OptionalLong.of(nowMs)));
    }

    /** The record of a stable generation. Members without an entry in {@code assignments} get an empty assignment. */
    public static GroupEvent.Stored assigned(ClassicGroup group, Map<String, ByteBuffer> assignments, long nowMs) {
        GroupMetadataValue value = value(group.generation(), OptionalLong.of(nowMs));
        for (ClassicMember member : group.roster().members()) {
            ByteBuffer assignment = assignments.getOrDefault(member.memberId(), MemberBytes.EMPTY);
            value.members().add(member(group, member, assignment));
        }
        return stored(group.groupId(), value);
    }

    /** The record of a stable or empty group whose members keep their assignments. */
    public static GroupEvent.Stored unchanged(ClassicGroup group) {
        GroupMetadataValue value = value(group.generation(), group.stateSinceMs());
        for (ClassicMember member : group.roster().members()) {
            value.members().add(member(group, member, member.assignment()));
        }
        return stored(group.groupId(), value);
    }

    public static GroupEvent removed(String groupId) {
        return GroupEvent.removed(new GroupMetadataKey().group(groupId));
    }

    private static GroupMetadataValue value(Generation generation, OptionalLong sinceMs) {
        return new GroupMetadataValue()
                .protocolType(generation.protocolType().orElse(""))
                .generation(generation.id())
                .protocol(generation.protocolName().orElse(null))
                .leader(generation.leaderId().orElse(null))
                .currentStateTimestamp(sinceMs.orElse(NO_TIME))
                .members(new ArrayList<>());
    }

    private static MemberMetadata member(ClassicGroup group, ClassicMember member, ByteBuffer assignment) {
        String protocol = group.generation().protocolName().orElseThrow();
        return new MemberMetadata()
                .memberId(member.memberId())
                .groupInstanceId(member.instanceId().orElse(null))
                .clientId(member.identity().clientId())
                .clientHost(member.identity().clientHost())
                .rebalanceTimeout(member.timeouts().rebalanceMs())
                .sessionTimeout(member.timeouts().sessionMs())
                .subscription(member.metadata(protocol))
                .assignment(assignment);
    }

    private static GroupEvent.Stored stored(String groupId, GroupMetadataValue value) {
        return (GroupEvent.Stored) GroupEvent.stored(new GroupMetadataKey().group(groupId), value, VALUE_VERSION);
    }

    /**
     * The group that a record describes.
     *
     * @param before the group until now. It supplies what the record lacks, such as the members' other protocols
     */
    public static ClassicGroup after(Optional<ClassicGroup> before, GroupMetadataKey key, GroupMetadataValue value) {
        Roster members = Roster.EMPTY;
        for (MemberMetadata member : value.members()) {
            members = members.with(read(member, value.protocol(), before));
        }
        Generation generation = generation(value);
        Standing standing = new Standing(
                members.isEmpty() ? ClassicState.EMPTY : ClassicState.STABLE,
                value.currentStateTimestamp() == NO_TIME
                        ? OptionalLong.empty()
                        : OptionalLong.of(value.currentStateTimestamp()));
        JoinProgress joining = before.map(ClassicGroup::joining).orElse(JoinProgress.NONE);
        return new ClassicGroup(
                key.group(),
                standing,
                generation,
                members,
                joining.awaitingSyncOf(kept(joining.pendingSync(), members)),
                ConsumerMetadata.subscribedTopics(generation, members));
    }

    private static PSet<String> kept(PSet<String> memberIds, Roster members) {
        Set<String> gone = new TreeSet<>(memberIds);
        gone.removeAll(members.memberIds());
        return memberIds.minusAll(gone);
    }

    private static Generation generation(GroupMetadataValue value) {
        Optional<String> leader = Optional.ofNullable(value.leader());
        if (leader.isEmpty()) {
            leader = value.members().stream().map(MemberMetadata::memberId).findFirst();
        }
        return new Generation(
                value.generation(),
                Optional.ofNullable(value.protocolType()).filter(type -> !type.isEmpty()),
                Optional.ofNullable(value.protocol()),
                leader);
    }

    private static ClassicMember read(MemberMetadata member, String protocolName, Optional<ClassicGroup> before) {
        MemberProtocol chosen =
                new MemberProtocol(protocolName == null ? "" : protocolName, MemberBytes.copyOf(member.subscription()));
        List<MemberProtocol> known = before.flatMap(group -> group.roster().find(member.memberId()))
                .map(ClassicMember::protocols)
                .filter(protocols -> protocols.contains(chosen))
                .orElseGet(() -> List.of(chosen));
        int rebalanceMs = member.rebalanceTimeout() == NO_TIMEOUT ? member.sessionTimeout() : member.rebalanceTimeout();
        return new ClassicMember(
                new Identity(
                        member.memberId(),
                        Optional.ofNullable(member.groupInstanceId()),
                        member.clientId(),
                        member.clientHost()),
                new Timeouts(rebalanceMs, member.sessionTimeout()),
                known,
                MemberBytes.copyOf(member.assignment()),
                Progress.IDLE);
    }
}
