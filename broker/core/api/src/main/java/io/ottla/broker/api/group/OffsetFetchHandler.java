package io.ottla.broker.api.group;

import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.OffsetFetchRequest;
import io.ottla.wire.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.ottla.wire.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.ottla.wire.message.OffsetFetchResponse;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.ottla.wire.message.OffsetFetchResponse.OffsetFetchResponseTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * OffsetFetch, versions 1 to 10: returns the committed offsets of groups. Since version 8, a request can ask for
 * several groups. Since version 10, requests contain topic ids instead of names. A null list of topics asks for all
 * offsets of the group.
 */
final class OffsetFetchHandler implements ApiHandler<OffsetFetchRequest, OffsetFetchResponse> {
    private static final int FIRST_VERSION_BY_ID = 10;

    private final GroupRequests groups;
    private final Supplier<ClusterImage> images;

    OffsetFetchHandler(GroupRequests groups, Supplier<ClusterImage> images) {
        this.groups = groups;
        this.images = images;
    }

    @Override
    public ApiKey key() {
        return ApiKey.OFFSET_FETCH;
    }

    /** {@link #handle} checks the right to each topic. */
    @Override
    public Permit<OffsetFetchRequest, OffsetFetchResponse> permit(RequestContext context, OffsetFetchRequest request) {
        if (context.apiVersion() < OffsetFetchShape.FIRST_VERSION_OF_MANY_GROUPS) {
            return Permit.group(context, Operation.DESCRIBE, request.groupId());
        }
        return Parted.groups(context, Operation.DESCRIBE, request.groups(), OffsetFetchRequestGroup::groupId)
                .permit(
                        request::groups,
                        (response, refused, error) -> response.groups(Parted.joined(
                                response.groups(),
                                failure(context, new OffsetFetchRequest().groups(refused), error)
                                        .orElseThrow()
                                        .groups())));
    }

    @Override
    public void handle(RequestContext context, OffsetFetchRequest request, Responder<OffsetFetchResponse> responder) {
        OffsetFetchShape shape = new OffsetFetchShape(context.apiVersion());
        boolean byId = context.apiVersion() >= FIRST_VERSION_BY_ID;
        ClusterImage image = images.get();
        List<OffsetFetchRequestGroup> asked = shape.groups(request);
        List<List<OffsetFetchResponseTopics>> unknown = new ArrayList<>();
        List<GroupRequests.Part<OffsetFetchResponseGroup>> parts = new ArrayList<>();
        for (OffsetFetchRequestGroup group : asked) {
            List<OffsetFetchResponseTopics> unknownOfGroup = new ArrayList<>();
            unknown.add(unknownOfGroup);
            OffsetFetchRequestGroup known =
                    visible(byId ? named(group, image, unknownOfGroup) : group, context.access(), unknownOfGroup);
            parts.add(new GroupRequests.Part<>(
                    group.groupId(),
                    new OffsetFetchRequest().groups(List.of(known)).requireStable(request.requireStable()),
                    error -> shape.failed(group, forConsumers(error))));
        }
        groups.askAll(
                context,
                parts,
                response -> ((OffsetFetchResponse) response).groups().getFirst(),
                answers -> {
                    for (int i = 0; i < answers.size(); i++) {
                        if (asked.get(i).topics() == null) {
                            leaveOutHidden(answers.get(i), context.access());
                        }
                        complete(answers.get(i), asked.get(i), unknown.get(i), byId);
                    }
                    responder.send(shape.response(answers));
                },
                responder::fail);
    }

    /**
     * Returns the group's part of the request with names instead of ids. Unknown ids get an error in {@code unknown}.
     */
    private static OffsetFetchRequestGroup named(
            OffsetFetchRequestGroup group, ClusterImage image, List<OffsetFetchResponseTopics> unknown) {
        if (group.topics() == null) {
            return group;
        }
        List<OffsetFetchRequestTopics> known = new ArrayList<>();
        for (OffsetFetchRequestTopics topic : group.topics()) {
            TopicImage found = image.topics().topic(topic.topicId());
            if (found == null) {
                unknown.add(OffsetFetchShape.failed(topic, ErrorCode.UNKNOWN_TOPIC_ID));
            } else {
                known.add(new OffsetFetchRequestTopics()
                        .name(found.name())
                        .topicId(found.id())
                        .partitionIndexes(topic.partitionIndexes()));
            }
        }
        return new OffsetFetchRequestGroup()
                .groupId(group.groupId())
                .memberId(group.memberId())
                .memberEpoch(group.memberEpoch())
                .topics(known);
    }

    /** Leaves out topics that the client may not describe, and adds an error for each to {@code refused}. */
    private static OffsetFetchRequestGroup visible(
            OffsetFetchRequestGroup group, Access access, List<OffsetFetchResponseTopics> refused) {
        if (group.topics() == null || access.isUnlimited()) {
            return group;
        }
        List<OffsetFetchRequestTopics> visible = new ArrayList<>();
        for (OffsetFetchRequestTopics topic : group.topics()) {
            if (access.may(Operation.DESCRIBE, ResourceKind.TOPIC, topic.name())) {
                visible.add(topic);
            } else {
                refused.add(OffsetFetchShape.failed(topic, ErrorCode.TOPIC_AUTHORIZATION_FAILED));
            }
        }
        return new OffsetFetchRequestGroup()
                .groupId(group.groupId())
                .memberId(group.memberId())
                .memberEpoch(group.memberEpoch())
                .topics(visible);
    }

    private static void leaveOutHidden(OffsetFetchResponseGroup answer, Access access) {
        if (!access.isUnlimited()) {
            answer.topics(answer.topics().stream()
                    .filter(topic -> access.sees(Operation.DESCRIBE, ResourceKind.TOPIC, topic.name()))
                    .toList());
        }
    }

    /**
     * Adds the errors for topics that do not exist, or that the client may not describe. If a request by id asks for
     * all offsets, also fills in the topic ids and leaves out deleted topics.
     */
    private void complete(
            OffsetFetchResponseGroup answer,
            OffsetFetchRequestGroup asked,
            List<OffsetFetchResponseTopics> unknown,
            boolean byId) {
        if (answer.errorCode() != ErrorCode.NONE.code()) {
            return;
        }
        List<OffsetFetchResponseTopics> topics = new ArrayList<>(answer.topics());
        topics.addAll(unknown);
        if (byId && asked.topics() == null) {
            // The group may still have offsets for deleted topics, which have no id.
            topics.forEach(topic -> topic.topicId(idOf(topic.name())));
            topics.removeIf(topic -> topic.topicId().equals(Uuid.ZERO));
        }
        answer.topics(topics);
    }

    private Uuid idOf(String topic) {
        TopicImage found = images.get().topics().topic(topic);
        return found == null ? Uuid.ZERO : found.id();
    }

    /**
     * Consumers before 3.9 do not expect {@code COORDINATOR_NOT_AVAILABLE}. {@code NOT_COORDINATOR} makes every
     * consumer look for the coordinator again.
     */
    private static ErrorCode forConsumers(ErrorCode error) {
        return error == ErrorCode.COORDINATOR_NOT_AVAILABLE ? ErrorCode.NOT_COORDINATOR : error;
    }

    @Override
    public Optional<OffsetFetchResponse> failure(RequestContext context, OffsetFetchRequest request, ErrorCode error) {
        OffsetFetchShape shape = new OffsetFetchShape(context.apiVersion());
        return Optional.of(shape.response(shape.groups(request).stream()
                .map(group -> shape.failed(group, error))
                .toList()));
    }
}
