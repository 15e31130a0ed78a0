package io.ottla.broker.api.topic;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ListPartitionReassignmentsRequest;
import io.ottla.wire.message.ListPartitionReassignmentsRequest.ListPartitionReassignmentsTopics;
import io.ottla.wire.message.ListPartitionReassignmentsResponse;
import io.ottla.wire.message.ListPartitionReassignmentsResponse.OngoingPartitionReassignment;
import io.ottla.wire.message.ListPartitionReassignmentsResponse.OngoingTopicReassignment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * ListPartitionReassignments, version 0: lists the partitions that are being moved to other brokers. Topics and
 * partitions that do not exist are left out.
 */
public final class ListPartitionReassignmentsHandler
        implements ApiHandler<ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse> {
    private final Supplier<ClusterImage> images;

    public ListPartitionReassignmentsHandler(Supplier<ClusterImage> images) {
        this.images = images;
    }

    @Override
    public ApiKey key() {
        return ApiKey.LIST_PARTITION_REASSIGNMENTS;
    }

    @Override
    public Permit<ListPartitionReassignmentsRequest, ListPartitionReassignmentsResponse> permit(
            RequestContext context, ListPartitionReassignmentsRequest request) {
        return Permit.cluster(context, Operation.DESCRIBE);
    }

    @Override
    public void handle(
            RequestContext context,
            ListPartitionReassignmentsRequest request,
            Responder<ListPartitionReassignmentsResponse> responder) {
        ClusterImage image = images.get();
        List<OngoingTopicReassignment> ongoing = new ArrayList<>();
        if (request.topics() == null) {
            image.topics().index().reassigning().all().stream()
                    .collect(groupingBy(
                            TopicPartition::topic, TreeMap::new, mapping(TopicPartition::partition, toList())))
                    .forEach((topic, partitions) -> add(ongoing, image.topics().topic(topic), partitions));
        } else {
            for (ListPartitionReassignmentsTopics wanted : request.topics()) {
                TopicImage topic = image.topics().topic(wanted.name());
                if (topic != null) {
                    add(ongoing, topic, wanted.partitionIndexes());
                }
            }
        }
        responder.send(
                new ListPartitionReassignmentsResponse().errorMessage(null).topics(ongoing));
    }

    private static void add(List<OngoingTopicReassignment> ongoing, TopicImage topic, Collection<Integer> partitions) {
        List<OngoingPartitionReassignment> found = new ArrayList<>();
        for (int id : partitions) {
            PartitionRegistration partition = topic.partition(id);
            if (partition != null && partition.isReassigning()) {
                found.add(new OngoingPartitionReassignment()
                        .partitionIndex(id)
                        .replicas(partition.replicas().toList())
                        .addingReplicas(partition.addingReplicas().toList())
                        .removingReplicas(partition.removingReplicas().toList()));
            }
        }
        if (!found.isEmpty()) {
            ongoing.add(new OngoingTopicReassignment().name(topic.name()).partitions(found));
        }
    }

    @Override
    public Optional<ListPartitionReassignmentsResponse> failure(
            RequestContext context, ListPartitionReassignmentsRequest request, ErrorCode error) {
        return Optional.of(
                new ListPartitionReassignmentsResponse().errorCode(error.code()).errorMessage(null));
    }
}
