package io.ottla.broker.api.control;

import io.ottla.broker.api.ControllerAnswer;
import io.ottla.broker.control.link.AsideFields;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.ActiveController;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.partition.AssignReplicasToDirs;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.AssignReplicasToDirsRequest;
import io.ottla.wire.message.AssignReplicasToDirsResponse;
import io.ottla.wire.message.AssignReplicasToDirsResponse.DirectoryData;
import io.ottla.wire.message.AssignReplicasToDirsResponse.PartitionData;
import io.ottla.wire.message.AssignReplicasToDirsResponse.TopicData;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * AssignReplicasToDirs, version 0: a broker tells the controller in which of its data folders its replicas lie. Offered
 * on the controllers' listener.
 */
public final class AssignReplicasToDirsHandler
        implements ApiHandler<AssignReplicasToDirsRequest, AssignReplicasToDirsResponse> {
    private final ActiveController controller;

    public AssignReplicasToDirsHandler(ActiveController controller) {
        this.controller = controller;
    }

    @Override
    public ApiKey key() {
        return ApiKey.ASSIGN_REPLICAS_TO_DIRS;
    }

    @Override
    public Permit<AssignReplicasToDirsRequest, AssignReplicasToDirsResponse> permit(
            RequestContext context, AssignReplicasToDirsRequest request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    @Override
    public void handle(
            RequestContext context,
            AssignReplicasToDirsRequest request,
            Responder<AssignReplicasToDirsResponse> responder) {
        List<Assignment> assignments = new ArrayList<>();
        for (AssignReplicasToDirsRequest.DirectoryData directory : request.directories()) {
            for (AssignReplicasToDirsRequest.TopicData topic : directory.topics()) {
                topic.partitions()
                        .forEach(partition -> assignments.add(new Assignment(
                                directory.id(),
                                topic.topicId(),
                                partition.partitionIndex(),
                                AsideFields.epochIn(partition.unknownTaggedFields()),
                                AsideFields.successorsIn(partition.unknownTaggedFields()))));
            }
        }
        controller.submit(
                new AssignReplicasToDirs(request.brokerId(), request.brokerEpoch(), assignments),
                new ControllerAnswer<>(responder, errors -> response(request, errors), error -> failed(error.code())));
    }

    private static AssignReplicasToDirsResponse response(AssignReplicasToDirsRequest request, List<ErrorCode> errors) {
        Iterator<ErrorCode> next = errors.iterator();
        List<DirectoryData> directories = new ArrayList<>();
        for (AssignReplicasToDirsRequest.DirectoryData directory : request.directories()) {
            List<TopicData> topics = new ArrayList<>();
            for (AssignReplicasToDirsRequest.TopicData topic : directory.topics()) {
                List<PartitionData> partitions = new ArrayList<>();
                topic.partitions()
                        .forEach(partition -> partitions.add(new PartitionData()
                                .partitionIndex(partition.partitionIndex())
                                .errorCode(next.next().code())));
                topics.add(new TopicData().topicId(topic.topicId()).partitions(partitions));
            }
            directories.add(new DirectoryData().id(directory.id()).topics(topics));
        }
        return new AssignReplicasToDirsResponse().directories(directories);
    }

    private static AssignReplicasToDirsResponse failed(ErrorCode error) {
        return new AssignReplicasToDirsResponse().errorCode(error.code());
    }

    @Override
    public Optional<AssignReplicasToDirsResponse> failure(
            RequestContext context, AssignReplicasToDirsRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }
}
