package io.ottla.broker.api.group;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.OffsetDeleteRequest;
import io.ottla.wire.message.OffsetDeleteRequest.OffsetDeleteRequestPartition;
import io.ottla.wire.message.OffsetDeleteRequest.OffsetDeleteRequestTopic;
import io.ottla.wire.message.OffsetDeleteResponse;
import io.ottla.wire.message.OffsetDeleteResponse.OffsetDeleteResponsePartition;
import io.ottla.wire.message.OffsetDeleteResponse.OffsetDeleteResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * OffsetDelete, version 0: deletes committed offsets of a group. This handler refuses unknown partitions, and topics
 * that the client may not read. The group's coordinator refuses topics to which the group is subscribed.
 */
final class OffsetDeleteHandler implements ApiHandler<OffsetDeleteRequest, OffsetDeleteResponse> {
    private final GroupRequests groups;
    private final Supplier<ClusterImage> images;

    OffsetDeleteHandler(GroupRequests groups, Supplier<ClusterImage> images) {
        this.groups = groups;
        this.images = images;
    }

    @Override
    public ApiKey key() {
        return ApiKey.OFFSET_DELETE;
    }

    /** {@link #handle} checks the right to each topic. */
    @Override
    public Permit<OffsetDeleteRequest, OffsetDeleteResponse> permit(
            RequestContext context, OffsetDeleteRequest request) {
        return Permit.group(context, Operation.DELETE, request.groupId());
    }

    @Override
    public void handle(RequestContext context, OffsetDeleteRequest request, Responder<OffsetDeleteResponse> responder) {
        if (request.groupId().isEmpty()) {
            responder.send(failed(ErrorCode.INVALID_GROUP_ID));
            return;
        }
        ClusterImage image = images.get();
        Map<String, List<OffsetDeleteResponsePartition>> missing = new TreeMap<>();
        List<OffsetDeleteRequestTopic> known = new ArrayList<>();
        for (OffsetDeleteRequestTopic topic : request.topics()) {
            List<OffsetDeleteRequestPartition> there = new ArrayList<>();
            boolean isRefused = !context.access().may(Operation.READ, ResourceKind.TOPIC, topic.name());
            ErrorCode error = isRefused ? ErrorCode.TOPIC_AUTHORIZATION_FAILED : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
            if (isRefused || image.topics().topic(topic.name()) == null) {
                // The response names such a topic even if the request lists none of its partitions.
                missing.putIfAbsent(topic.name(), new ArrayList<>());
            }
            for (OffsetDeleteRequestPartition partition : topic.partitions()) {
                if (!isRefused && image.topics().partition(topic.name(), partition.partitionIndex()) != null) {
                    there.add(partition);
                } else {
                    missing.computeIfAbsent(topic.name(), any -> new ArrayList<>())
                            .add(new OffsetDeleteResponsePartition()
                                    .partitionIndex(partition.partitionIndex())
                                    .errorCode(error.code()));
                }
            }
            if (!there.isEmpty()) {
                known.add(new OffsetDeleteRequestTopic().name(topic.name()).partitions(there));
            }
        }
        groups.askAudited(
                context,
                request.groupId(),
                new OffsetDeleteRequest().groupId(request.groupId()).topics(known),
                false,
                new GroupRequests.Answering<>(
                        OffsetDeleteResponse.class,
                        OffsetDeleteHandler::failed,
                        response -> responder.send(complete(response, missing))));
    }

    /**
     * Completes the coordinator's answer with the partitions that this handler refused. If the coordinator refused the
     * whole request, its answer stays as it is.
     */
    private static OffsetDeleteResponse complete(
            OffsetDeleteResponse response, Map<String, List<OffsetDeleteResponsePartition>> missing) {
        if (response.errorCode() != ErrorCode.NONE.code() || missing.isEmpty()) {
            return response;
        }
        Map<String, List<OffsetDeleteResponsePartition>> all = new TreeMap<>(missing);
        for (OffsetDeleteResponseTopic topic : response.topics()) {
            all.computeIfAbsent(topic.name(), any -> new ArrayList<>()).addAll(topic.partitions());
        }
        List<OffsetDeleteResponseTopic> topics = new ArrayList<>();
        all.forEach((name, partitions) ->
                topics.add(new OffsetDeleteResponseTopic().name(name).partitions(partitions)));
        return response.topics(topics);
    }

    @Override
    public Optional<OffsetDeleteResponse> failure(
            RequestContext context, OffsetDeleteRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static OffsetDeleteResponse failed(ErrorCode error) {
        return new OffsetDeleteResponse().errorCode(error.code());
    }
}
