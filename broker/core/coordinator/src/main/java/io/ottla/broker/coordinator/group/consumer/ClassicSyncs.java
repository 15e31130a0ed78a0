package io.ottla.broker.coordinator.group.consumer;

import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.coordinator.group.consumer.change.ClassicPartitions;
import io.ottla.broker.coordinator.group.consumer.change.ConsumerGroupTimer;
import io.ottla.broker.coordinator.group.consumer.state.ClassicProtocols;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroups;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import io.ottla.broker.coordinator.group.consumer.state.MemberState;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.SyncGroupRequest;
import io.ottla.wire.message.SyncGroupResponse;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Decides on SyncGroup, versions 0 to 5, in groups of the consumer protocol. Only members that still use the classic
 * protocol send this request. They get their current assignment, unless they have to join again first. Used by
 * {@link ConsumerGroupPart}. Changes no state.
 */
final class ClassicSyncs {
    private final ConsumerGroups groups;

    ClassicSyncs(ConsumerGroups groups) {
        this.groups = groups;
    }

    CoordinatorDecision<GroupEvent, ApiMessage> decide(ConsumerGroup group, SyncGroupRequest request, long nowMs) {
        return switch (ClassicMembership.of(
                group, request.memberId(), request.groupInstanceId(), request.generationId())) {
            case ClassicMembership.Refused refused -> CoordinatorDecision.reply(refuse(refused.error()));
            case ClassicMembership.Member found -> decide(group, found.member(), request, nowMs);
        };
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> decide(
            ConsumerGroup group, ConsumerMember member, SyncGroupRequest request, long nowMs) {
        List<ClassicProtocols.Protocol> supported =
                member.metadata().classic().orElseThrow().supported();
        boolean isOtherType =
                request.protocolType() != null && !request.protocolType().equals(ConsumerGroupPart.PROTOCOL_TYPE);
        // The member may name any protocol that it supports. In a group that has just been converted, it names the one
        // that the classic group had chosen.
        boolean isOtherProtocol = request.protocolName() != null
                && supported.stream().noneMatch(protocol -> protocol.name().equals(request.protocolName()));
        if (isOtherType || isOtherProtocol) {
            return CoordinatorDecision.reply(refuse(ErrorCode.INCONSISTENT_GROUP_PROTOCOL));
        }
        Draft draft = new Draft(nowMs);
        boolean hasNewerTarget = group.targetEpoch() > member.epoch();
        if (hasNewerTarget && member.current().state() != MemberState.UNREVOKED_PARTITIONS) {
            ClassicMembership.tellToJoin(group, member, draft);
            return draft.reply(refuse(ErrorCode.REBALANCE_IN_PROGRESS));
        }
        draft.cancel(new ConsumerGroupTimer.ClassicSync(group.groupId(), member.memberId()));
        draft.set(
                new ConsumerGroupTimer.Session(group.groupId(), member.memberId()),
                nowMs + groups.sessionTimeoutMs(group, member));
        int version = ConsumerMetadata.version(
                        ByteBuffer.wrap(supported.getFirst().metadata()))
                .orElse((short) 0);
        return draft.reply(new SyncGroupResponse()
                .protocolType(request.protocolType())
                .protocolName(request.protocolName())
                .assignment(ClassicPartitions.write(member.current().assigned(), version, groups.topics())));
    }

    private static SyncGroupResponse refuse(ErrorCode error) {
        return new SyncGroupResponse().errorCode(error.code()).assignment(ByteBuffer.allocate(0));
    }
}
