package io.ottla.broker.api.quorum;

import io.ottla.broker.api.discovery.VisibleRefusals;
import io.ottla.broker.api.sign.RefusalsField;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.access.Operation;
import io.ottla.controller.decide.TopicNames;
import io.ottla.controller.image.ControllerRackField;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.DescribeQuorumRequest;
import io.ottla.wire.message.DescribeQuorumResponse;
import io.ottla.wire.message.DescribeQuorumResponse.Listener;
import io.ottla.wire.message.DescribeQuorumResponse.Node;
import io.ottla.wire.message.DescribeQuorumResponse.PartitionData;
import io.ottla.wire.message.DescribeQuorumResponse.ReplicaState;
import io.ottla.wire.message.DescribeQuorumResponse.TopicData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * DescribeQuorum, versions 0 to 2: lists the voters and observers of the quorum, and how far each has copied the
 * metadata log. The only quorum is that of {@code __cluster_metadata-0}. With a {@link RefusalsField}, a client also
 * gets the refusals of the active controller, whose own listener it usually cannot reach. Dedicated controllers
 * come with their racks: see {@link ControllerRackField}.
 */
public final class DescribeQuorumHandler implements ApiHandler<DescribeQuorumRequest, DescribeQuorumResponse> {
    private static final int NO_LEADER = -1;
    private static final int FIRST_VERSION_WITH_NODES = 2;
    private static final int FIRST_VERSION_WITH_DIRECTORIES = 2;

    private final Supplier<QuorumInfo> known;
    private final IntFunction<Optional<String>> racks;

    /**
     * @param known the quorum as this node knows it now
     * @param racks takes a node's id, and returns its rack if it is a dedicated controller
     */
    public DescribeQuorumHandler(Supplier<QuorumInfo> known, IntFunction<Optional<String>> racks) {
        this.racks = racks;
        this.known = known;
    }

    @Override
    public ApiKey key() {
        return ApiKey.DESCRIBE_QUORUM;
    }

    @Override
    public Permit<DescribeQuorumRequest, DescribeQuorumResponse> permit(
            RequestContext context, DescribeQuorumRequest request) {
        return Permit.cluster(context, Operation.DESCRIBE);
    }

    @Override
    public void handle(
            RequestContext context, DescribeQuorumRequest request, Responder<DescribeQuorumResponse> responder) {
        if (asksForMetadata(request)) {
            QuorumInfo quorum = known.get();
            List<RawTaggedField> refusals = request.unknownTaggedFields().contains(RefusalsField.question())
                    ? List.of(RefusalsField.of(VisibleRefusals.of(context)))
                    : List.of();
            responder.send(quorum.isFromLeader() ? described(quorum, context.apiVersion(), refusals) : notLeading());
        } else {
            responder.send(unknownPartitions(request));
        }
    }

    @Override
    public Optional<DescribeQuorumResponse> failure(
            RequestContext context, DescribeQuorumRequest request, ErrorCode error) {
        return Optional.of(new DescribeQuorumResponse().errorCode(error.code()).errorMessage(null));
    }

    private static boolean asksForMetadata(DescribeQuorumRequest request) {
        return request.topics().size() == 1
                && request.topics().get(0).topicName().equals(TopicNames.METADATA_LOG)
                && request.topics().get(0).partitions().size() == 1
                && request.topics().get(0).partitions().get(0).partitionIndex() == 0;
    }

    /** Only the leader knows the progress of all nodes. Other nodes refuse the request, as in Kafka. */
    private static DescribeQuorumResponse notLeading() {
        PartitionData partition = new PartitionData()
                .partitionIndex(0)
                .errorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code())
                .errorMessage("This node does not lead the metadata quorum.");
        return new DescribeQuorumResponse()
                .topics(List.of(
                        new TopicData().topicName(TopicNames.METADATA_LOG).partitions(List.of(partition))));
    }

    private DescribeQuorumResponse described(QuorumInfo quorum, int version, List<RawTaggedField> refusals) {
        PartitionData partition = new PartitionData()
                .partitionIndex(0)
                .leaderId(quorum.leaderId().orElse(NO_LEADER))
                .leaderEpoch(quorum.leaderEpoch())
                .highWatermark(quorum.highWatermark().orElse(-1))
                .currentVoters(states(quorum.voters(), version))
                .observers(states(quorum.observers(), version))
                .unknownTaggedFields(refusals);
        DescribeQuorumResponse response = new DescribeQuorumResponse()
                .topics(List.of(
                        new TopicData().topicName(TopicNames.METADATA_LOG).partitions(List.of(partition))));
        return version < FIRST_VERSION_WITH_NODES ? response : response.nodes(nodes(quorum.voters()));
    }

    private List<ReplicaState> states(List<QuorumInfo.Replica> replicas, int version) {
        List<ReplicaState> states = new ArrayList<>();
        for (QuorumInfo.Replica replica : replicas) {
            states.add(new ReplicaState()
                    .replicaId(replica.id())
                    .replicaDirectoryId(version < FIRST_VERSION_WITH_DIRECTORIES ? Uuid.ZERO : replica.directoryId())
                    .logEndOffset(replica.logEndOffset())
                    .lastFetchTimestamp(replica.lastFetchTimestampMs())
                    .lastCaughtUpTimestamp(replica.lastCaughtUpTimestampMs())
                    .unknownTaggedFields(ControllerRackField.of(racks.apply(replica.id()))));
        }
        return states;
    }

    private static List<Node> nodes(List<QuorumInfo.Replica> voters) {
        List<Node> nodes = new ArrayList<>();
        for (QuorumInfo.Replica voter : voters) {
            List<Listener> listeners = new ArrayList<>();
            voter.endpoints()
                    .forEach(endpoint -> listeners.add(new Listener()
                            .name(endpoint.listener())
                            .host(endpoint.host())
                            .port(endpoint.port())));
            nodes.add(new Node().nodeId(voter.id()).listeners(listeners));
        }
        return nodes;
    }

    private static DescribeQuorumResponse unknownPartitions(DescribeQuorumRequest request) {
        List<TopicData> topics = new ArrayList<>();
        request.topics().forEach(topic -> {
            List<PartitionData> partitions = new ArrayList<>();
            topic.partitions()
                    .forEach(partition -> partitions.add(new PartitionData()
                            .partitionIndex(partition.partitionIndex())
                            .errorCode(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code())));
            topics.add(new TopicData().topicName(topic.topicName()).partitions(partitions));
        });
        return new DescribeQuorumResponse().topics(topics);
    }
}
