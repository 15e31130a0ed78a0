package io.ottla.broker.api.discovery;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.RequestRefusals;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.refusal.Cause;
import io.ottla.broker.refusal.Refusal;
import io.ottla.broker.security.audit.Actor;
import io.ottla.controller.access.ResourceKind;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataRequest;
import io.ottla.wire.message.MetadataRequest.MetadataRequestTopic;
import io.ottla.wire.message.MetadataResponse;
import io.ottla.wire.message.MetadataResponse.MetadataResponseBroker;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Metadata, versions 0 to 13: returns the brokers, topics and partitions, by which clients find the leader of each
 * partition. Topics are requested by name, and since version 12 also by id. A null list stands for all topics. An empty
 * list stands for none, except in version 0, where it stands for all.
 *
 * <p>Missing topics are created if the broker's settings and the client allow it. The response then waits until they
 * exist.
 */
final class MetadataHandler implements ApiHandler<MetadataRequest, MetadataResponse> {
    private static final int FIRST_VERSION_WITH_OPERATIONS = 8;
    private static final int LAST_VERSION_WITH_CLUSTER_OPERATIONS = 10;
    private static final int FIRST_VERSION_BY_ID = 12;

    private final Supplier<ClusterImage> images;
    private final NodeAddresses addresses;
    private final Optional<AutoCreation> autoCreation;

    /** @param autoCreation empty when the broker's settings do not allow it */
    MetadataHandler(Supplier<ClusterImage> images, NodeAddresses addresses, Optional<AutoCreation> autoCreation) {
        this.images = images;
        this.addresses = addresses;
        this.autoCreation = autoCreation;
    }

    @Override
    public ApiKey key() {
        return ApiKey.METADATA;
    }

    /** {@link VisibleTopics} checks the client's right to each topic. */
    @Override
    public Permit<MetadataRequest, MetadataResponse> permit(RequestContext context, MetadataRequest request) {
        return Permit.whole();
    }

    @Override
    public void handle(RequestContext context, MetadataRequest request, Responder<MetadataResponse> responder) {
        if (!isValid(context.apiVersion(), request)) {
            responder.send(failed(request, ErrorCode.INVALID_REQUEST));
            return;
        }
        TopicSelection selection = TopicSelection.of(request, context.apiVersion());
        boolean createsMissing = request.allowAutoTopicCreation()
                && autoCreation.isPresent()
                && selection instanceof TopicSelection.ByNames;
        VisibleTopics visible = visible(context, selection, createsMissing);
        List<String> missing = createsMissing ? missing(visible.selection()) : List.of();
        if (missing.isEmpty()) {
            responder.send(answer(context, request, visible, Map.of()));
        } else {
            autoCreation.orElseThrow().create(missing, Actor.of(context), errors -> {
                notePolicyViolations(context, errors);
                context.access().run(() -> responder.send(answer(context, request, visible, errors)), responder::fail);
            });
        }
    }

    /** The response has only an error code, so the record of refusals gets the controller's reason from here. */
    private static void notePolicyViolations(RequestContext context, Map<String, ApiError> creationErrors) {
        creationErrors.entrySet().stream()
                .filter(failed -> failed.getValue().code() == ErrorCode.POLICY_VIOLATION)
                .sorted(Map.Entry.comparingByKey())
                .limit(RequestRefusals.PER_RESPONSE_MAX)
                .forEach(failed -> {
                    var topic = new Refusal.Resource(ResourceKind.TOPIC, failed.getKey());
                    String reason = Objects.requireNonNullElse(failed.getValue().message(), "");
                    RequestRefusals.add(context, new Refusal(Cause.POLICY, Optional.of(topic), reason));
                });
    }

    private VisibleTopics visible(RequestContext context, TopicSelection selection, boolean createsMissing) {
        return VisibleTopics.of(selection, context.access(), images.get().topics(), createsMissing);
    }

    @Override
    public Optional<MetadataResponse> failure(RequestContext context, MetadataRequest request, ErrorCode error) {
        return Optional.of(failed(request, error));
    }

    /** Before version 12, topics cannot be requested by id, although versions 10 and 11 have a field for it. */
    private static boolean isValid(int version, MetadataRequest request) {
        return version >= FIRST_VERSION_BY_ID
                || request.topics() == null
                || request.topics().stream()
                        .allMatch(
                                topic -> topic.name() != null && topic.topicId().equals(Uuid.ZERO));
    }

    private List<String> missing(TopicSelection selection) {
        if (!(selection instanceof TopicSelection.ByNames byNames)) {
            return List.of();
        }
        ClusterImage image = images.get();
        return byNames.names().stream()
                .filter(name -> image.topics().topic(name) == null)
                .toList();
    }

    private MetadataResponse answer(
            RequestContext context,
            MetadataRequest request,
            VisibleTopics visible,
            Map<String, ApiError> creationErrors) {
        ClientView view = new ClientView(images.get(), addresses, context.connection());
        int version = context.apiVersion();
        boolean topicOperations =
                version >= FIRST_VERSION_WITH_OPERATIONS && request.includeTopicAuthorizedOperations();
        boolean clusterOperations = version >= FIRST_VERSION_WITH_OPERATIONS
                && version <= LAST_VERSION_WITH_CLUSTER_OPERATIONS
                && request.includeClusterAuthorizedOperations();
        return new MetadataResponse()
                .clusterId(view.image().clusterId())
                .controllerId(view.controllerId())
                .brokers(brokers(view))
                .topics(topics(
                        new TopicAnswers(view, version, topicOperations, context.access()), visible, creationErrors))
                .clusterAuthorizedOperations(
                        clusterOperations
                                ? AuthorizedOperations.ofCluster(context.access())
                                : AuthorizedOperations.NOT_ASKED);
    }

    private static List<MetadataResponseTopic> topics(
            TopicAnswers answers, VisibleTopics visible, Map<String, ApiError> creationErrors) {
        List<MetadataResponseTopic> topics = answers.of(visible.selection(), creationErrors);
        return visible.refused().isEmpty() ? topics : Parted.joined(topics, visible.refused());
    }

    private static List<MetadataResponseBroker> brokers(ClientView view) {
        return view.liveNodes().stream()
                .map(node -> new MetadataResponseBroker()
                        .nodeId(node.id())
                        .host(node.host())
                        .port(node.port())
                        .rack(node.rack().orElse(null)))
                .toList();
    }

    private static MetadataResponse failed(MetadataRequest request, ErrorCode error) {
        List<MetadataResponseTopic> topics = new ArrayList<>();
        if (request.topics() != null) {
            for (MetadataRequestTopic topic : request.topics()) {
                String name = topic.name() == null ? "" : topic.name();
                topics.add(TopicAnswers.failed(name, topic.topicId(), error));
            }
        }
        return new MetadataResponse().topics(topics);
    }
}
