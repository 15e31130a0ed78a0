package io.ottla.broker.control.link;

import io.ottla.broker.peer.PeerCall;
import io.ottla.controller.CommandReply;
import io.ottla.controller.decide.partition.AlterPartition;
import io.ottla.controller.decide.partition.AlterPartition.Altered;
import io.ottla.controller.decide.partition.AlterPartition.Outcome;
import io.ottla.controller.decide.partition.AlterPartition.Proposal;
import io.ottla.controller.decide.partition.AlterPartition.Refused;
import io.ottla.controller.decide.partition.AssignReplicasToDirs;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.AbsentLog;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.controller.image.ReplicaList;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.AlterPartitionRequest;
import io.ottla.wire.message.AlterPartitionResponse;
import io.ottla.wire.message.AssignReplicasToDirsRequest;
import io.ottla.wire.message.AssignReplicasToDirsResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Turns a broker's commands about its partitions into requests to a controller in another process, and reads the
 * responses. A partition that a response lacks counts as failed.
 */
final class PartitionMessages {
    private static final int FIRST_ISR_WITH_BROKER_EPOCHS = 3;

    private PartitionMessages() {}

    /** A partition in a response. The directory is {@link Uuid#ZERO} for AlterPartition, whose responses name none. */
    private record Place(Uuid directory, Uuid topic, int partition) {}

    static PeerCall<Consumer<CommandReply<List<Outcome>>>> inSyncReplicas(AlterPartition command, int timeoutMs) {
        return new PeerCall<>(
                ApiKey.ALTER_PARTITION,
                ApiKey.ALTER_PARTITION.versions(),
                version -> request(command, version >= FIRST_ISR_WITH_BROKER_EPOCHS),
                (in, version) -> {
                    AlterPartitionResponse response = AlterPartitionResponse.read(in, version);
                    return reply -> CommandMessages.tell(reply, response.errorCode(), outcomes(command, response));
                },
                timeoutMs);
    }

    private static AlterPartitionRequest request(AlterPartition command, boolean withEpochs) {
        Map<Uuid, List<AlterPartitionRequest.PartitionData>> topics = new LinkedHashMap<>();
        for (Proposal proposal : command.proposals()) {
            AlterPartitionRequest.PartitionData partition = new AlterPartitionRequest.PartitionData()
                    .partitionIndex(proposal.partitionId())
                    .leaderEpoch(proposal.leaderEpoch())
                    .partitionEpoch(proposal.partitionEpoch())
                    .leaderRecoveryState(proposal.recovery().code())
                    .unknownTaggedFields(AbsentLog.fieldsOf(proposal.absentLogs(), List.of()));
            if (withEpochs) {
                partition.newIsrWithEpochs(proposal.isr().stream()
                        .map(member -> new AlterPartitionRequest.BrokerState()
                                .brokerId(member.brokerId())
                                .brokerEpoch(member.brokerEpoch()))
                        .toList());
            } else {
                partition.newIsr(proposal.isr().stream()
                        .map(AlterPartition.Member::brokerId)
                        .toList());
            }
            topics.computeIfAbsent(proposal.topicId(), any -> new ArrayList<>()).add(partition);
        }
        List<AlterPartitionRequest.TopicData> data = new ArrayList<>();
        topics.forEach((topic, partitions) ->
                data.add(new AlterPartitionRequest.TopicData().topicId(topic).partitions(partitions)));
        return new AlterPartitionRequest()
                .brokerId(command.brokerId())
                .brokerEpoch(command.brokerEpoch())
                .topics(data);
    }

    private static List<Outcome> outcomes(AlterPartition command, AlterPartitionResponse response) {
        Map<Place, Outcome> byPlace = new HashMap<>();
        for (AlterPartitionResponse.TopicData topic : response.topics()) {
            for (AlterPartitionResponse.PartitionData partition : topic.partitions()) {
                byPlace.put(new Place(Uuid.ZERO, topic.topicId(), partition.partitionIndex()), outcome(partition));
            }
        }
        return command.proposals().stream()
                .map(proposal -> byPlace.getOrDefault(
                        new Place(Uuid.ZERO, proposal.topicId(), proposal.partitionId()),
                        new Refused(ErrorCode.UNKNOWN_SERVER_ERROR)))
                .toList();
    }

    private static Outcome outcome(AlterPartitionResponse.PartitionData partition) {
        ErrorCode error = ErrorCode.forCode(partition.errorCode());
        return error == ErrorCode.NONE
                ? new Altered(
                        partition.leaderId(),
                        partition.leaderEpoch(),
                        ReplicaList.from(partition.isr()),
                        LeaderRecoveryState.of(partition.leaderRecoveryState()),
                        partition.partitionEpoch())
                : new Refused(error);
    }

    static PeerCall<Consumer<CommandReply<List<ErrorCode>>>> directories(AssignReplicasToDirs command, int timeoutMs) {
        AssignReplicasToDirsRequest request = request(command);
        return new PeerCall<>(
                ApiKey.ASSIGN_REPLICAS_TO_DIRS,
                ApiKey.ASSIGN_REPLICAS_TO_DIRS.versions(),
                version -> request,
                (in, version) -> {
                    AssignReplicasToDirsResponse response = AssignReplicasToDirsResponse.read(in, version);
                    return reply -> CommandMessages.tell(reply, response.errorCode(), errors(command, response));
                },
                timeoutMs);
    }

    private static AssignReplicasToDirsRequest request(AssignReplicasToDirs command) {
        Map<Uuid, Map<Uuid, List<AssignReplicasToDirsRequest.PartitionData>>> directories = new LinkedHashMap<>();
        for (Assignment assignment : command.assignments()) {
            directories
                    .computeIfAbsent(assignment.directory(), any -> new LinkedHashMap<>())
                    .computeIfAbsent(assignment.topicId(), any -> new ArrayList<>())
                    .add(new AssignReplicasToDirsRequest.PartitionData()
                            .partitionIndex(assignment.partitionId())
                            .unknownTaggedFields(AsideFields.of(assignment)));
        }
        List<AssignReplicasToDirsRequest.DirectoryData> data = new ArrayList<>();
        directories.forEach((directory, byTopic) -> {
            List<AssignReplicasToDirsRequest.TopicData> topics = new ArrayList<>();
            byTopic.forEach((topic, partitions) -> topics.add(
                    new AssignReplicasToDirsRequest.TopicData().topicId(topic).partitions(partitions)));
            data.add(new AssignReplicasToDirsRequest.DirectoryData()
                    .id(directory)
                    .topics(topics));
        });
        return new AssignReplicasToDirsRequest()
                .brokerId(command.brokerId())
                .brokerEpoch(command.brokerEpoch())
                .directories(data);
    }

    private static List<ErrorCode> errors(AssignReplicasToDirs command, AssignReplicasToDirsResponse response) {
        Map<Place, ErrorCode> byPlace = new HashMap<>();
        for (AssignReplicasToDirsResponse.DirectoryData directory : response.directories()) {
            for (AssignReplicasToDirsResponse.TopicData topic : directory.topics()) {
                topic.partitions()
                        .forEach(partition -> byPlace.put(
                                new Place(directory.id(), topic.topicId(), partition.partitionIndex()),
                                ErrorCode.forCode(partition.errorCode())));
            }
        }
        return command.assignments().stream()
                .map(assignment -> byPlace.getOrDefault(
                        new Place(assignment.directory(), assignment.topicId(), assignment.partitionId()),
                        ErrorCode.UNKNOWN_SERVER_ERROR))
                .toList();
    }
}
