package io.ottla.broker.api.discovery;

import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.MetadataBudget;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.controller.team.TeamLedger;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.MetadataResponse.MetadataResponsePartition;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the topics of a Metadata response, by the rules of the request's version. */
final class TopicAnswers {
    private static final int FIRST_VERSION_WITH_LISTENER_NOT_FOUND = 6;

    private final ClientView view;
    private final int version;
    private final boolean withOperations;
    private final Access access;

    TopicAnswers(ClientView view, int version, boolean withOperations, Access access) {
        this.view = view;
        this.version = version;
        this.withOperations = withOperations;
        this.access = access;
    }

    /** @param creationErrors the errors of topics that could not be created, by name */
    List<MetadataResponseTopic> of(TopicSelection selection, Map<String, ApiError> creationErrors) {
        TopicsImage topics = view.image().topics();
        return switch (selection) {
            case TopicSelection.All all ->
                topics.all().stream().map(this::existing).toList();
            case TopicSelection.ByIds byIds ->
                byIds.ids().stream().map(this::byId).toList();
            case TopicSelection.ByNames byNames ->
                byNames.names().stream()
                        .map(name -> byName(name, creationErrors.get(name)))
                        .toList();
        };
    }

    private MetadataResponseTopic byId(Uuid id) {
        TopicImage topic = view.image().topics().topic(id);
        return topic == null ? failed(null, id, ErrorCode.UNKNOWN_TOPIC_ID) : existing(topic);
    }

    private MetadataResponseTopic byName(String name, ApiError creationError) {
        TopicImage topic = view.image().topics().topic(name);
        return topic == null
                ? failed(name, Uuid.ZERO, missing(name, creationError)).isInternal(InternalTopics.contains(name))
                : existing(topic);
    }

    /**
     * The error for a topic that does not exist. An invalid name or replication factor, a lack of memory and a team's limit are
     * reported as such. After any other error of the creation, the topic is reported as unknown, so that the client
     * asks again.
     */
    private static ErrorCode missing(String name, ApiError creationError) {
        if (TopicNames.validate(name).isPresent()) {
            return ErrorCode.INVALID_TOPIC_EXCEPTION;
        }
        boolean forGood = creationError != null
                && (creationError.code() == ErrorCode.INVALID_TOPIC_EXCEPTION
                        || creationError.code() == ErrorCode.INVALID_REPLICATION_FACTOR
                        || MetadataBudget.isRefusal(creationError)
                        || TeamLedger.isRefusal(creationError.message()));
        return forGood ? creationError.code() : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
    }

    private MetadataResponseTopic existing(TopicImage topic) {
        List<MetadataResponsePartition> partitions =
                new ArrayList<>(topic.partitions().size());
        topic.partitions().forEach((id, partition) -> partitions.add(partition(id, partition)));
        return new MetadataResponseTopic()
                .name(topic.name())
                .topicId(topic.id())
                .isInternal(InternalTopics.contains(topic.name()))
                .partitions(partitions)
                .topicAuthorizedOperations(
                        withOperations
                                ? AuthorizedOperations.ofTopic(access, topic.name())
                                : AuthorizedOperations.NOT_ASKED);
    }

    /** @param name may be null since version 12 */
    static MetadataResponseTopic failed(String name, Uuid id, ErrorCode error) {
        return new MetadataResponseTopic().errorCode(error.code()).name(name).topicId(id);
    }

    private MetadataResponsePartition partition(int id, PartitionRegistration partition) {
        Optional<Node> leader = view.node(partition.leader());
        List<Integer> replicas = shown(partition.replicas());
        List<Integer> isr = shown(partition.isr());
        boolean someHidden = replicas.size() < partition.replicas().size()
                || isr.size() < partition.isr().size();
        return new MetadataResponsePartition()
                .errorCode(error(partition, leader, someHidden).code())
                .partitionIndex(id)
                .leaderId(leader.map(Node::id).orElse(ClientView.NO_NODE))
                .leaderEpoch(partition.leaderEpoch())
                .replicaNodes(replicas)
                .isrNodes(isr)
                .offlineReplicas(view.offlineReplicas(partition));
    }

    private ErrorCode error(PartitionRegistration partition, Optional<Node> leader, boolean someHidden) {
        if (leader.isPresent()) {
            return someHidden ? ErrorCode.REPLICA_NOT_AVAILABLE : ErrorCode.NONE;
        }
        boolean registered = view.image().nodes().broker(partition.leader()) != null;
        return registered && version >= FIRST_VERSION_WITH_LISTENER_NOT_FOUND
                ? ErrorCode.LISTENER_NOT_FOUND
                : ErrorCode.LEADER_NOT_AVAILABLE;
    }

    /**
     * Leaves out replicas on fenced or missing brokers in version 0, because the response does not list these brokers.
     */
    private List<Integer> shown(ReplicaList replicas) {
        ReplicaList shown = version > 0
                ? replicas
                : replicas.filter(
                        id -> view.node(id).filter(node -> !node.fenced()).isPresent());
        return shown.toList();
    }
}
