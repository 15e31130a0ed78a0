package io.ottla.broker.api.log;

import io.ottla.broker.data.logs.ReplicaMoves;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.AlterReplicaLogDirsRequest;
import io.ottla.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDir;
import io.ottla.wire.message.AlterReplicaLogDirsRequest.AlterReplicaLogDirTopic;
import io.ottla.wire.message.AlterReplicaLogDirsResponse;
import io.ottla.wire.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirPartitionResult;
import io.ottla.wire.message.AlterReplicaLogDirsResponse.AlterReplicaLogDirTopicResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * AlterReplicaLogDirs, versions 1 and 2: moves replicas from one data folder of this broker to another. The response
 * says which moves are accepted; DescribeLogDirs shows their progress. If this broker has no replica of a partition
 * yet, the answer is an error. The broker still remembers the folder, and will create the replica there.
 */
public final class AlterReplicaLogDirsHandler
        implements ApiHandler<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse> {
    private final ReplicaMoves moves;

    public AlterReplicaLogDirsHandler(ReplicaMoves moves) {
        this.moves = moves;
    }

    @Override
    public ApiKey key() {
        return ApiKey.ALTER_REPLICA_LOG_DIRS;
    }

    @Override
    public Permit<AlterReplicaLogDirsRequest, AlterReplicaLogDirsResponse> permit(
            RequestContext context, AlterReplicaLogDirsRequest request) {
        return Permit.cluster(context, Operation.ALTER);
    }

    @Override
    public void handle(
            RequestContext context,
            AlterReplicaLogDirsRequest request,
            Responder<AlterReplicaLogDirsResponse> responder) {
        List<ReplicaMoves.Order> orders = orders(request);
        moves.order(orders, taken -> responder.send(response(orders, taken)));
    }

    /** If the request names a partition several times, its last log directory counts. */
    private static List<ReplicaMoves.Order> orders(AlterReplicaLogDirsRequest request) {
        Map<TopicPartition, ReplicaMoves.Order> orders = new LinkedHashMap<>();
        for (AlterReplicaLogDir dir : request.dirs()) {
            for (AlterReplicaLogDirTopic topic : dir.topics()) {
                for (int index : topic.partitions()) {
                    TopicPartition partition = new TopicPartition(topic.name(), index);
                    orders.put(partition, new ReplicaMoves.Order(partition, dir.path()));
                }
            }
        }
        return List.copyOf(orders.values());
    }

    private static AlterReplicaLogDirsResponse response(List<ReplicaMoves.Order> orders, List<ErrorCode> taken) {
        Map<String, AlterReplicaLogDirTopicResult> topics = new LinkedHashMap<>();
        for (int i = 0; i < orders.size(); i++) {
            TopicPartition partition = orders.get(i).partition();
            topics.computeIfAbsent(partition.topic(), name -> new AlterReplicaLogDirTopicResult().topicName(name))
                    .partitions()
                    .add(result(partition.partition(), taken.get(i)));
        }
        return new AlterReplicaLogDirsResponse().results(new ArrayList<>(topics.values()));
    }

    @Override
    public Optional<AlterReplicaLogDirsResponse> failure(
            RequestContext context, AlterReplicaLogDirsRequest request, ErrorCode error) {
        List<AlterReplicaLogDirTopicResult> results = request.dirs().stream()
                .flatMap(dir -> dir.topics().stream())
                .map(topic -> new AlterReplicaLogDirTopicResult()
                        .topicName(topic.name())
                        .partitions(topic.partitions().stream()
                                .map(index -> result(index, error))
                                .toList()))
                .toList();
        return Optional.of(new AlterReplicaLogDirsResponse().results(results));
    }

    private static AlterReplicaLogDirPartitionResult result(int partitionIndex, ErrorCode error) {
        return new AlterReplicaLogDirPartitionResult()
                .partitionIndex(partitionIndex)
                .errorCode(error.code());
    }
}
