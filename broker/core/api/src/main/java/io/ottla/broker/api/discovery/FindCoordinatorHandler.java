package io.ottla.broker.api.discovery;

import io.ottla.broker.coordinator.CoordinatorTopics;
import io.ottla.broker.coordinator.InternalTopicCreation;
import io.ottla.broker.coordinator.runtime.KeyPlacement;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Refusal;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FindCoordinatorRequest;
import io.ottla.wire.message.FindCoordinatorResponse;
import io.ottla.wire.message.FindCoordinatorResponse.Coordinator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * FindCoordinator, versions 0 to 6: finds the broker that coordinates a group or a transactional id. Each group belongs
 * to a partition of {@code __consumer_offsets}, and each transactional id to a partition of
 * {@code __transaction_state}. The partition's leader is the coordinator.
 *
 * <p>If the topic is missing, the request creates it, and waits for the controller's reply. Kafka does not wait, and
 * answers that there is no coordinator yet.
 *
 * <p>From version 6 on, brokers can ask about share partitions. Each belongs to a partition of
 * {@code __share_group_state}.
 */
final class FindCoordinatorHandler implements ApiHandler<FindCoordinatorRequest, FindCoordinatorResponse> {
    private static final int FIRST_VERSION_OF_MANY_KEYS = 4;
    private static final int FIRST_VERSION_WITH_SHARE = 6;
    private static final int NO_NODE = -1;

    private static final byte GROUP = 0;
    private static final byte TRANSACTION = 1;
    private static final byte SHARE = 2;

    private final Supplier<ClusterImage> images;
    private final NodeAddresses addresses;
    private final CoordinatorTopics topics;

    FindCoordinatorHandler(Supplier<ClusterImage> images, NodeAddresses addresses, CoordinatorTopics topics) {
        this.images = images;
        this.addresses = addresses;
        this.topics = topics;
    }

    @Override
    public ApiKey key() {
        return ApiKey.FIND_COORDINATOR;
    }

    @Override
    public Permit<FindCoordinatorRequest, FindCoordinatorResponse> permit(
            RequestContext context, FindCoordinatorRequest request) {
        if (request.keyType() == SHARE && context.apiVersion() >= FIRST_VERSION_WITH_SHARE) {
            return Permit.cluster(context, Operation.CLUSTER_ACTION);
        }
        if (request.keyType() != GROUP && request.keyType() != TRANSACTION) {
            // The request is invalid, and its response tells nothing.
            return Permit.whole();
        }
        boolean ofGroup = request.keyType() == GROUP;
        ResourceKind kind = ofGroup ? ResourceKind.GROUP : ResourceKind.TRANSACTIONAL_ID;
        ErrorCode refusal =
                ofGroup ? ErrorCode.GROUP_AUTHORIZATION_FAILED : ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        return Parted.of(
                        keys(context, request),
                        key -> context.access().may(Operation.DESCRIBE, kind, key) ? ErrorCode.NONE : refusal)
                .permit(
                        request::coordinatorKeys,
                        (response, refused, error) -> response.coordinators(Parted.joined(
                                response.coordinators(),
                                refused.stream().map(key -> failed(key, error)).toList())));
    }

    @Override
    public void handle(
            RequestContext context, FindCoordinatorRequest request, Responder<FindCoordinatorResponse> responder) {
        switch (request.keyType()) {
            case GROUP -> find(context, request, topics.ofGroups(), responder);
            case TRANSACTION -> find(context, request, topics.ofTransactions(), responder);
            case SHARE -> find(context, request, topics.ofShares(), responder);
            default -> responder.send(failed(context, request, ErrorCode.INVALID_REQUEST));
        }
    }

    /** The text whose hash chooses the coordinator; empty if the key is invalid. */
    private static Optional<String> placed(RequestContext context, FindCoordinatorRequest request, String key) {
        if (request.keyType() != SHARE) {
            return Optional.of(key);
        }
        return context.apiVersion() < FIRST_VERSION_WITH_SHARE
                ? Optional.empty()
                : SharePartitionKey.parse(key).map(SharePartitionKey::coordinatorKey);
    }

    private void find(
            RequestContext context,
            FindCoordinatorRequest request,
            InternalTopicCreation stateTopic,
            Responder<FindCoordinatorResponse> responder) {
        if (images.get().topics().topic(stateTopic.topic()) != null
                || keys(context, request).stream()
                        .allMatch(key -> placed(context, request, key).isEmpty())) {
            responder.send(found(context, request, stateTopic.topic()));
        } else {
            stateTopic.create(refused -> {
                refused.ifPresent(error -> noteMissing(context, stateTopic.topic(), error));
                responder.send(found(context, request, stateTopic.topic()));
            });
        }
    }

    /** The client learns only that no coordinator is available, and asks again without end. */
    private static void noteMissing(RequestContext context, String stateTopic, ApiError error) {
        if (error.code() == ErrorCode.INVALID_REPLICATION_FACTOR) {
            var topic = new Refusal.Resource(ResourceKind.TOPIC, stateTopic);
            context.refuse(new Refusal(Cause.INTERNAL_TOPIC, Optional.of(topic), String.valueOf(error.message())));
        }
    }

    private FindCoordinatorResponse found(RequestContext context, FindCoordinatorRequest request, String stateTopic) {
        ClientView view = new ClientView(images.get(), addresses, context.connection());
        List<Coordinator> coordinators = keys(context, request).stream()
                .map(key -> placed(context, request, key)
                        .map(placed -> found(view, stateTopic, placed).key(key))
                        .orElseGet(() -> failed(key, ErrorCode.INVALID_REQUEST)))
                .toList();
        return response(context, coordinators);
    }

    private static Coordinator found(ClientView view, String stateTopic, String key) {
        TopicImage topic = view.image().topics().topic(stateTopic);
        if (topic == null) {
            return failed(key, ErrorCode.COORDINATOR_NOT_AVAILABLE);
        }
        int number = KeyPlacement.partitionOf(key, topic.partitions().size());
        PartitionRegistration partition = topic.partition(number);
        Optional<Node> leader = partition == null
                ? Optional.empty()
                : view.node(partition.leader()).filter(node -> !node.fenced());
        return leader.map(node -> new Coordinator()
                        .key(key)
                        .nodeId(node.id())
                        .host(node.host())
                        .port(node.port()))
                .orElseGet(() -> failed(key, ErrorCode.COORDINATOR_NOT_AVAILABLE));
    }

    @Override
    public Optional<FindCoordinatorResponse> failure(
            RequestContext context, FindCoordinatorRequest request, ErrorCode error) {
        return Optional.of(failed(context, request, error));
    }

    private static FindCoordinatorResponse failed(
            RequestContext context, FindCoordinatorRequest request, ErrorCode error) {
        return response(
                context,
                keys(context, request).stream().map(key -> failed(key, error)).toList());
    }

    private static Coordinator failed(String key, ErrorCode error) {
        return new Coordinator()
                .key(key)
                .errorCode(error.code())
                .nodeId(NO_NODE)
                .port(NO_NODE);
    }

    private static List<String> keys(RequestContext context, FindCoordinatorRequest request) {
        return context.apiVersion() < FIRST_VERSION_OF_MANY_KEYS ? List.of(request.key()) : request.coordinatorKeys();
    }

    /** Builds the response. In versions without a list of keys, the only answer is at the top level. */
    private static FindCoordinatorResponse response(RequestContext context, List<Coordinator> coordinators) {
        if (context.apiVersion() >= FIRST_VERSION_OF_MANY_KEYS) {
            return new FindCoordinatorResponse().coordinators(coordinators);
        }
        Coordinator only = coordinators.getFirst();
        return new FindCoordinatorResponse()
                .errorCode(only.errorCode())
                .nodeId(only.nodeId())
                .host(only.host())
                .port(only.port());
    }
}
