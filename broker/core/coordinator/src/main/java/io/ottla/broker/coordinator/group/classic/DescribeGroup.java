package io.ottla.broker.coordinator.group.classic;

import io.ottla.broker.coordinator.group.classic.state.ClassicGroup;
import io.ottla.broker.coordinator.group.classic.state.ClassicGroups;
import io.ottla.broker.coordinator.group.classic.state.ClassicMember;
import io.ottla.broker.coordinator.group.classic.state.ClassicState;
import io.ottla.broker.coordinator.group.classic.state.MemberBytes;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeGroupsResponse.DescribedGroup;
import io.ottla.wire.message.DescribeGroupsResponse.DescribedGroupMember;
import java.util.Optional;

/** Describes classic groups for DescribeGroups, versions 0 to 6. */
final class DescribeGroup {
    private static final int NOT_FOUND_FROM = 6;

    private DescribeGroup() {}

    /** Describes a group. An unknown one is shown as dead, and from version 6 on with an error. */
    static DescribedGroup describe(ClassicGroups groups, String groupId, int version) {
        return groups.find(groupId).map(DescribeGroup::describe).orElseGet(() -> absent(groupId, version));
    }

    private static DescribedGroup absent(String groupId, int version) {
        DescribedGroup dead = new DescribedGroup().groupId(groupId).groupState(ClassicState.DEAD.text());
        return version < NOT_FOUND_FROM
                ? dead
                : dead.errorCode(ErrorCode.GROUP_ID_NOT_FOUND.code()).errorMessage("Group " + groupId + " not found.");
    }

    /** Describes a known group. Unless it is stable, the protocol and the members' metadata are left out. */
    private static DescribedGroup describe(ClassicGroup group) {
        Optional<String> protocol =
                group.is(ClassicState.STABLE) ? group.generation().protocolName() : Optional.empty();
        DescribedGroup described = new DescribedGroup()
                .groupId(group.groupId())
                .groupState(group.state().text())
                .protocolType(group.generation().protocolType().orElse(""))
                .protocolData(protocol.orElse(""));
        for (ClassicMember member : group.roster().members()) {
            described.members().add(describe(member, protocol));
        }
        return described;
    }

    private static DescribedGroupMember describe(ClassicMember member, Optional<String> protocol) {
        return new DescribedGroupMember()
                .memberId(member.memberId())
                .groupInstanceId(member.instanceId().orElse(null))
                .clientId(member.identity().clientId())
                .clientHost(member.identity().clientHost())
                .memberMetadata(protocol.map(member::metadata).orElse(MemberBytes.EMPTY))
                .memberAssignment(member.assignment());
    }
}
