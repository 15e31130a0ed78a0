package io.ottla.broker.coordinator.group.consumer;

import io.ottla.broker.coordinator.group.classic.state.ConsumerMetadata;
import io.ottla.broker.coordinator.group.consumer.change.ClassicPartitions;
import io.ottla.broker.coordinator.group.consumer.change.ConsumerGroupTimer;
import io.ottla.broker.coordinator.group.consumer.change.Downgrade;
import io.ottla.broker.coordinator.group.consumer.change.MemberAdmission;
import io.ottla.broker.coordinator.group.consumer.change.MemberUpdates;
import io.ottla.broker.coordinator.group.consumer.change.ReportedPartitions;
import io.ottla.broker.coordinator.group.consumer.state.ClassicProtocols;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroup;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroupEvent;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerGroups;
import io.ottla.broker.coordinator.group.consumer.state.ConsumerMember;
import io.ottla.broker.coordinator.group.consumer.state.MemberMetadata;
import io.ottla.broker.coordinator.group.consumer.state.MigrationPolicy;
import io.ottla.broker.coordinator.group.part.Draft;
import io.ottla.broker.coordinator.group.part.GroupCommand.Caller;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.group.part.GroupProtocols;
import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.coordinator.runtime.CoordinatorDecision;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.message.ConsumerProtocolSubscription;
import io.ottla.wire.message.JoinGroupRequest;
import io.ottla.wire.message.JoinGroupRequest.JoinGroupRequestProtocol;
import io.ottla.wire.message.JoinGroupResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Decides on JoinGroup requests to consumer groups. A member with the classic protocol sends JoinGroup when it joins,
 * and again in each rebalance. The answer does not wait for other members, because the coordinator makes the assignment
 * itself. Used by {@link ConsumerGroupPart}. Changes no state itself.
 */
final class ClassicJoins {
    /** The first version in which a dynamic member must join with an id it was given (KIP-394). */
    private static final int NEEDS_MEMBER_ID_VERSION = 4;

    /** The member id in most error responses, as in Kafka. */
    private static final String NO_MEMBER_ID = "";

    /** The first version whose response may have no protocol (null). */
    private static final int NULLABLE_PROTOCOL_VERSION = 7;

    private final ConsumerGroups groups;
    private final Supplier<String> newMemberIds;
    private final MemberUpdates updates;
    private final Downgrade downgrade;

    ClassicJoins(ConsumerGroups groups, Supplier<String> newMemberIds, MemberUpdates updates, Downgrade downgrade) {
        this.groups = groups;
        this.newMemberIds = newMemberIds;
        this.updates = updates;
        this.downgrade = downgrade;
    }

    CoordinatorDecision<GroupEvent, ApiMessage> decide(
            ConsumerGroup group, JoinGroupRequest request, Caller caller, long nowMs) {
        int version = caller.apiVersion();
        if (!groups.settings().classic().allowsSessionTimeout(request.sessionTimeoutMs())) {
            return refuse(ErrorCode.INVALID_SESSION_TIMEOUT, request.memberId(), version);
        }
        Optional<ErrorCode> refusal = check(group, request);
        if (refusal.isPresent()) {
            JoinGroupResponse response = refusalOf(refusal.get(), NO_MEMBER_ID, version);
            if (refusal.get() == ErrorCode.INCONSISTENT_GROUP_PROTOCOL
                    && group.classicMembers().size() > 0) {
                GroupProtocols.addTo(
                        response,
                        ConsumerGroupPart.PROTOCOL_TYPE,
                        group.classicMembers().commonProtocols());
            }
            return CoordinatorDecision.reply(response);
        }
        boolean isUnknown = request.memberId().isEmpty();
        String memberId = isUnknown ? newMemberIds.get() : request.memberId();
        if (isUnknown && request.groupInstanceId() == null && version >= NEEDS_MEMBER_ID_VERSION) {
            return refuse(ErrorCode.MEMBER_ID_REQUIRED, memberId, version);
        }
        return switch (admit(group, memberId, request.groupInstanceId(), isUnknown)) {
            case MemberAdmission.Refused refused -> refuse(refused.refusal().error(), NO_MEMBER_ID, version);
            case MemberAdmission.Admitted admitted ->
                ConsumerMetadata.subscription(request.protocols().getFirst().metadata())
                        .map(subscription -> join(group, admitted, request, subscription, caller, new Draft(nowMs)))
                        .orElseGet(() -> refuse(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, NO_MEMBER_ID, version));
        };
    }

    private Optional<ErrorCode> check(ConsumerGroup group, JoinGroupRequest request) {
        if (groups.settings().migration() == MigrationPolicy.DISABLED) {
            return Optional.of(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        }
        if (!group.hasRoomFor(
                request.memberId(), request.groupInstanceId(), groups.settings().maxSize())) {
            return Optional.of(ErrorCode.GROUP_MAX_SIZE_REACHED);
        }
        List<String> names =
                request.protocols().stream().map(JoinGroupRequestProtocol::name).toList();
        boolean isUnderstood = request.protocolType().equals(ConsumerGroupPart.PROTOCOL_TYPE)
                && !names.isEmpty()
                && (group.isEmpty() || group.classicMembers().shareOneOf(names));
        return isUnderstood ? Optional.empty() : Optional.of(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    }

    private static MemberAdmission admit(ConsumerGroup group, String memberId, String instanceId, boolean isUnknown) {
        if (instanceId == null || (isUnknown && group.staticMember(instanceId).isEmpty())) {
            ConsumerMember member = group.member(memberId).orElseGet(() -> ConsumerMember.joining(memberId));
            return new MemberAdmission.Admitted(member, Optional.empty());
        }
        if (isUnknown) {
            ConsumerMember former = group.staticMember(instanceId).orElseThrow();
            return new MemberAdmission.Admitted(
                    MemberAdmission.takingThePlaceOf(former, memberId), Optional.of(former));
        }
        return switch (ClassicMembership.of(group, memberId, instanceId)) {
            case ClassicMembership.Refused refused ->
                new MemberAdmission.Refused(new Refusal(refused.error(), "the request is not from the current member"));
            case ClassicMembership.Member found -> new MemberAdmission.Admitted(found.member(), Optional.empty());
        };
    }

    private CoordinatorDecision<GroupEvent, ApiMessage> join(
            ConsumerGroup group,
            MemberAdmission.Admitted admitted,
            JoinGroupRequest request,
            ConsumerProtocolSubscription subscription,
            Caller caller,
            Draft draft) {
        MemberMetadata metadata = metadata(admitted.member().metadata(), request, subscription, caller);
        ReportedPartitions owned = ClassicPartitions.owned(subscription, groups.topics());
        boolean downgrades = admitted.replaced()
                .filter(replaced -> downgrade.isDueInPlaceOf(group, replaced))
                .isPresent();
        return switch (updates.decide(group, admitted.to(metadata), Optional.of(owned), caller, draft)) {
            case MemberUpdates.Refused refused -> refuse(refused.refusal().error(), NO_MEMBER_ID, caller.apiVersion());
            case MemberUpdates.Updated updated -> {
                ConsumerMember member = updated.member();
                if (downgrades) {
                    yield downgraded(group, admitted, updated, draft.nowMs());
                }
                draft.happens(new ConsumerGroupEvent.JoinedAgain(group.groupId(), member.memberId()));
                draft.cancel(new ConsumerGroupTimer.ClassicJoin(group.groupId(), member.memberId()));
                draft.set(
                        new ConsumerGroupTimer.ClassicSync(group.groupId(), member.memberId()),
                        draft.nowMs() + member.metadata().rebalanceTimeoutMs());
                yield draft.reply(joined(member, member.epoch()));
            }
        };
    }

    /**
     * Converts the group to a classic group, because its last member with the consumer protocol now uses the classic
     * one. The consumer group ends, so the events of this join are dropped. The classic group begins with a rebalance
     * if the target assignment is outdated, or if another member does not have its target yet.
     */
    private CoordinatorDecision<GroupEvent, ApiMessage> downgraded(
            ConsumerGroup group, MemberAdmission.Admitted admitted, MemberUpdates.Updated updated, long nowMs) {
        ConsumerMember replaced = admitted.replaced().orElseThrow();
        boolean mustRebalance = group.targetEpoch() < updated.groupEpoch() || !othersAreReconciled(group, replaced);
        Draft draft = new Draft(nowMs);
        downgrade.decide(
                group,
                List.of(replaced),
                Optional.of(updated.member()),
                mustRebalance
                        ? Optional.of("the last member with the consumer protocol has returned with the classic one")
                        : Optional.empty(),
                draft);
        return draft.reply(joined(updated.member(), group.epoch()));
    }

    private static boolean othersAreReconciled(ConsumerGroup group, ConsumerMember replaced) {
        return group.members().stream()
                .filter(member -> !member.memberId().equals(replaced.memberId()))
                .allMatch(member -> member.current().isReconciledTo(group.targetEpoch()));
    }

    private static MemberMetadata metadata(
            MemberMetadata before, JoinGroupRequest request, ConsumerProtocolSubscription subscription, Caller caller) {
        List<ClassicProtocols.Protocol> supported = new ArrayList<>();
        request.protocols()
                .forEach(protocol -> supported.add(
                        new ClassicProtocols.Protocol(protocol.name(), ClassicProtocols.bytesOf(protocol.metadata()))));
        return new MemberMetadata(
                Optional.ofNullable(request.groupInstanceId()).or(before::instanceId),
                Optional.ofNullable(subscription.rackId())
                        .filter(rack -> !rack.isEmpty())
                        .or(before::rackId),
                MemberMetadata.clientIdOf(caller),
                caller.clientHost(),
                new TreeSet<>(subscription.topics()),
                "",
                request.rebalanceTimeoutMs() == -1 ? request.sessionTimeoutMs() : request.rebalanceTimeoutMs(),
                before.serverAssignor(),
                Optional.of(new ClassicProtocols(request.sessionTimeoutMs(), supported)));
    }

    private static JoinGroupResponse joined(ConsumerMember member, int generationId) {
        return new JoinGroupResponse()
                .memberId(member.memberId())
                .generationId(generationId)
                .protocolType(ConsumerGroupPart.PROTOCOL_TYPE)
                .protocolName(member.metadata()
                        .classic()
                        .orElseThrow()
                        .supported()
                        .getFirst()
                        .name());
    }

    private static CoordinatorDecision<GroupEvent, ApiMessage> refuse(ErrorCode error, String memberId, int version) {
        return CoordinatorDecision.reply(refusalOf(error, memberId, version));
    }

    private static JoinGroupResponse refusalOf(ErrorCode error, String memberId, int version) {
        return new JoinGroupResponse()
                .errorCode(error.code())
                .memberId(memberId)
                .protocolName(version < NULLABLE_PROTOCOL_VERSION ? "" : null);
    }
}
