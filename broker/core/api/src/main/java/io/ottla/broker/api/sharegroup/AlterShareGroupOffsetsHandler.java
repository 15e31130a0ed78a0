package io.ottla.broker.api.sharegroup;

import io.ottla.broker.api.group.GroupRequests;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.security.audit.GroupLines;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest;
import io.ottla.wire.message.AlterShareGroupOffsetsRequest.AlterShareGroupOffsetsRequestTopic;
import io.ottla.wire.message.AlterShareGroupOffsetsResponse;
import io.ottla.wire.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponsePartition;
import io.ottla.wire.message.AlterShareGroupOffsetsResponse.AlterShareGroupOffsetsResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * AlterShareGroupOffsets, version 0: sets the start offsets of a share group without members, which forgets its
 * deliveries in these partitions. Creates the group if it is missing.
 */
record AlterShareGroupOffsetsHandler(GroupRequests groups, ShareProtocol protocol)
        implements ApiHandler<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse> {
    @Override
    public ApiKey key() {
        return ApiKey.ALTER_SHARE_GROUP_OFFSETS;
    }

    @Override
    public ErrorCode refusal(AlterShareGroupOffsetsRequest request) {
        return protocol.refusal(request.groupId());
    }

    @Override
    public Permit<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse> permit(
            RequestContext context, AlterShareGroupOffsetsRequest request) {
        return Permit.unless(protocol.refusal(), () -> byRights(context, request));
    }

    private static Permit<AlterShareGroupOffsetsRequest, AlterShareGroupOffsetsResponse> byRights(
            RequestContext context, AlterShareGroupOffsetsRequest request) {
        if (!context.access().may(Operation.READ, ResourceKind.GROUP, request.groupId())) {
            return new Permit.Refused<>(ErrorCode.GROUP_AUTHORIZATION_FAILED);
        }
        var topics =
                Parted.topics(context, Operation.READ, request.topics(), AlterShareGroupOffsetsRequestTopic::topicName);
        List<AlterShareGroupOffsetsResponseTopic> refused = new ArrayList<>();
        topics.refused().forEach((error, some) -> some.forEach(topic -> refused.add(refused(topic, error))));
        return new Permit.Partial<>(
                request.topics(topics.allowed()),
                response -> response.errorCode() == ErrorCode.NONE.code()
                        ? response.responses(Parted.joined(refused, response.responses()))
                        : response);
    }

    private static AlterShareGroupOffsetsResponseTopic refused(
            AlterShareGroupOffsetsRequestTopic topic, ErrorCode error) {
        return new AlterShareGroupOffsetsResponseTopic()
                .topicName(topic.topicName())
                .partitions(topic.partitions().stream()
                        .map(partition -> new AlterShareGroupOffsetsResponsePartition()
                                .partitionIndex(partition.partitionIndex())
                                .errorCode(error.code()))
                        .toList());
    }

    @Override
    public void handle(
            RequestContext context,
            AlterShareGroupOffsetsRequest request,
            Responder<AlterShareGroupOffsetsResponse> responder) {
        groups.ask(
                context,
                request.groupId(),
                request,
                new GroupRequests.Answering<>(
                        AlterShareGroupOffsetsResponse.class, error -> failed(error), response -> {
                            if (response.errorCode() == ErrorCode.NONE.code()) {
                                audit(new GroupLines(Actor.of(context), request.groupId()), request, response);
                            }
                            responder.send(response);
                        }));
    }

    /** The response has the order of the request. Even the same offset is a change, since it forgets deliveries. */
    private static void audit(
            GroupLines lines, AlterShareGroupOffsetsRequest request, AlterShareGroupOffsetsResponse response) {
        var answers = response.responses().iterator();
        for (var topic : request.topics()) {
            var results = answers.next().partitions().iterator();
            Map<Integer, Long> starts = new TreeMap<>();
            for (var partition : topic.partitions()) {
                if (results.next().errorCode() == ErrorCode.NONE.code()) {
                    starts.put(partition.partitionIndex(), partition.startOffset());
                }
            }
            if (!starts.isEmpty()) {
                lines.offsetsSet(topic.topicName(), Map.of(), starts).write();
            }
        }
    }

    @Override
    public Optional<AlterShareGroupOffsetsResponse> failure(
            RequestContext context, AlterShareGroupOffsetsRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static AlterShareGroupOffsetsResponse failed(ErrorCode error) {
        return new AlterShareGroupOffsetsResponse().errorCode(error.code());
    }
}
