package io.ottla.broker.coordinator.group.consumer;

import io.ottla.broker.coordinator.group.consumer.change.ConsumerGroupTimer;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroupEvent;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroups;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import io.ottla.broker.coordinator.group.consumer.state.MemberState;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.PartitionSet;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.HeartbeatRequest;
import io.ottla.wire.message.HeartbeatResponse;
import java.util.Optional;

/**
 * Decides on Heartbeat requests. In a consumer group, only members that still use the classic protocol send them. Such
 * a member must join again to take the next step towards its target assignment. A heartbeat of the consumer protocol
 * computes the next target. In a group without such heartbeats, a classic member joins again for that purpose. Used by
 * {@link ConsumerGroupPart}; changes no state itself.
 */
final class ClassicHeartbeats {
    private final ConsumerGroups groups;

    ClassicHeartbeats(ConsumerGroups groups) {
        this.groups = groups;
    }

    CoordinatorDecision<GroupEvent, ApiMessage> decide(ConsumerGroup group, HeartbeatRequest request, long nowMs) {
        return switch (ClassicMembership.of(
                group, request.memberId(), request.groupInstanceId(), request.generationId())) {
            case ClassicMembership.Refused refused -> CoordinatorDecision.reply(answer(refused.error()));
            case ClassicMembership.Member found -> {
                ConsumerMember member = found.member();
                Draft draft = new Draft(nowMs);
                draft.set(
                        new ConsumerGroupTimer.Session(group.groupId(), member.memberId()),
                        nowMs + groups.sessionTimeoutMs(group, member));
                boolean mustJoin =
                        mustJoin(group, member) || (hasOnlyClassicMembers(group) && isTargetDue(group, draft));
                if (mustJoin) {
                    ClassicMembership.tellToJoin(group, member, draft);
                }
                yield draft.reply(answer(mustJoin ? ErrorCode.REBALANCE_IN_PROGRESS : ErrorCode.NONE));
            }
        };
    }

    private static boolean mustJoin(ConsumerGroup group, ConsumerMember member) {
        MemberState state = member.current().state();
        return member.epoch() < group.targetEpoch()
                || state == MemberState.UNREVOKED_PARTITIONS
                || (state == MemberState.UNRELEASED_PARTITIONS && !waitsForOthers(group, member));
    }

    private static boolean hasOnlyClassicMembers(ConsumerGroup group) {
        return group.classicMembers().size() == group.size();
    }

    /**
     * Tells if a new target should be computed now: the members or their topics have changed, and enough time has
     * passed since the last target.
     */
    private boolean isTargetDue(ConsumerGroup group, Draft draft) {
        boolean isTargetOld = group.epoch() > group.targetEpoch();
        if (!isTargetOld && group.topicsAreDue(draft.nowMs())) {
            isTargetOld = groups.hashOf(group.subscriptions()) != group.topicsHash();
            if (!isTargetOld) {
                draft.happens(ConsumerGroupEvent.TopicsCompared.at(group.groupId(), draft.nowMs()));
            }
        }

        return isTargetOld && groups.targetDueInMs(group, draft.nowMs()) == 0;
    }

    /** Tells if other members still hold partitions of this member's target. */
    private static boolean waitsForOthers(ConsumerGroup group, ConsumerMember member) {
        PartitionSet target = group.target(member.memberId());
        for (Uuid topic : target.topics()) {
            for (int partition : target.of(topic)) {
                Optional<String> owner = group.owner(topic, partition);
                if (owner.isPresent() && !member.current().assigned().contains(topic, partition)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static HeartbeatResponse answer(ErrorCode error) {
        return new HeartbeatResponse().errorCode(error.code());
    }
}
