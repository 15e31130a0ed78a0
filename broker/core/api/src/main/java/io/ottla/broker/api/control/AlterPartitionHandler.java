package io.ottla.broker.api.control;

import io.ottla.broker.api.ControllerAnswer;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.ActiveController;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.partition.AlterPartition;
import io.ottla.controller.decide.partition.AlterPartition.Altered;
import io.ottla.controller.decide.partition.AlterPartition.Member;
import io.ottla.controller.decide.partition.AlterPartition.Outcome;
import io.ottla.controller.decide.partition.AlterPartition.Proposal;
import io.ottla.controller.decide.partition.AlterPartition.Refused;
import io.ottla.controller.image.AbsentLog;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.AlterPartitionRequest;
import io.ottla.wire.message.AlterPartitionResponse;
import io.ottla.wire.message.AlterPartitionResponse.PartitionData;
import io.ottla.wire.message.AlterPartitionResponse.TopicData;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * AlterPartition, versions 2 and 3: the leader of a partition tells the controller which replicas are in sync. Since
 * version 3, the leader names the broker epoch of each replica. Offered on the controllers' listener.
 */
public final class AlterPartitionHandler implements ApiHandler<AlterPartitionRequest, AlterPartitionResponse> {
    private static final int FIRST_WITH_BROKER_EPOCHS = 3;

    private final ActiveController controller;

    public AlterPartitionHandler(ActiveController controller) {
        this.controller = controller;
    }

    @Override
    public ApiKey key() {
        return ApiKey.ALTER_PARTITION;
    }

    @Override
    public Permit<AlterPartitionRequest, AlterPartitionResponse> permit(
            RequestContext context, AlterPartitionRequest request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public ErrorCode refusal(AlterPartitionRequest request) {
        boolean isKnown = request.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .allMatch(partition -> partition.leaderRecoveryState() == LeaderRecoveryState.RECOVERED.code()
                        || partition.leaderRecoveryState() == LeaderRecoveryState.RECOVERING.code());
        return isKnown ? ErrorCode.NONE : ErrorCode.INVALID_REQUEST;
    }

    @Override
    public void handle(
            RequestContext context, AlterPartitionRequest request, Responder<AlterPartitionResponse> responder) {
        boolean hasEpochs = context.apiVersion() >= FIRST_WITH_BROKER_EPOCHS;
        List<Proposal> proposals = new ArrayList<>();
        for (AlterPartitionRequest.TopicData topic : request.topics()) {
            for (AlterPartitionRequest.PartitionData partition : topic.partitions()) {
                proposals.add(proposal(topic.topicId(), partition, hasEpochs));
            }
        }
        controller.submit(
                new AlterPartition(request.brokerId(), request.brokerEpoch(), proposals),
                new ControllerAnswer<>(
                        responder, outcomes -> response(request, outcomes), error -> failed(error.code())));
    }

    private static Proposal proposal(Uuid topic, AlterPartitionRequest.PartitionData partition, boolean hasEpochs) {
        List<Member> isr = hasEpochs
                ? partition.newIsrWithEpochs().stream()
                        .map(member -> new Member(member.brokerId(), member.brokerEpoch()))
                        .toList()
                : partition.newIsr().stream()
                        .map(broker -> new Member(broker, Member.ANY_EPOCH))
                        .toList();
        return new Proposal(
                topic,
                partition.partitionIndex(),
                partition.leaderEpoch(),
                partition.partitionEpoch(),
                isr,
                LeaderRecoveryState.of(partition.leaderRecoveryState()),
                AbsentLog.in(partition.unknownTaggedFields(), List.of()));
    }

    private static AlterPartitionResponse response(AlterPartitionRequest request, List<Outcome> outcomes) {
        Iterator<Outcome> next = outcomes.iterator();
        List<TopicData> topics = new ArrayList<>();
        for (AlterPartitionRequest.TopicData topic : request.topics()) {
            List<PartitionData> partitions = new ArrayList<>();
            for (AlterPartitionRequest.PartitionData partition : topic.partitions()) {
                partitions.add(result(next.next()).partitionIndex(partition.partitionIndex()));
            }
            topics.add(new TopicData().topicId(topic.topicId()).partitions(partitions));
        }
        return new AlterPartitionResponse().topics(topics);
    }

    private static PartitionData result(Outcome outcome) {
        return switch (outcome) {
            case Refused refused ->
                new PartitionData().errorCode(refused.error().code());
            case Altered now ->
                new PartitionData()
                        .leaderId(now.leader())
                        .leaderEpoch(now.leaderEpoch())
                        .isr(now.isr().toList())
                        .leaderRecoveryState(now.recovery().code())
                        .partitionEpoch(now.partitionEpoch());
        };
    }

    private static AlterPartitionResponse failed(ErrorCode error) {
        return new AlterPartitionResponse().errorCode(error.code());
    }

    @Override
    public Optional<AlterPartitionResponse> failure(
            RequestContext context, AlterPartitionRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }
}
