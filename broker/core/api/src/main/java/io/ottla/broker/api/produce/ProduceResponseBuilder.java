package io.ottla.broker.api.produce;

import io.ottla.broker.api.discovery.CurrentLeader;
import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordFault;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.message.ProduceResponse.PartitionProduceResponse;
import io.ottla.wire.message.ProduceResponse.TopicProduceResponse;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the response to one Produce request. The partitions have the order of the request. Each response needs a new
 * builder, since the builder collects the addresses of leaders.
 */
public final class ProduceResponseBuilder {
    private static final int FIRST_VERSION_WITH_LEADER_HINTS = 10;
    private static final int FIRST_VERSION_BY_TOPIC_ID = 13;

    private final ClusterView view;
    private final int version;
    private final String listenerName;
    private final Map<Integer, ProduceResponse.NodeEndpoint> leaders = new TreeMap<>();

    public ProduceResponseBuilder(ClusterView view, int version, String listenerName) {
        this.view = view;
        this.version = version;
        this.listenerName = listenerName;
    }

    /** @param replies one for each partition of the request, in order */
    public ProduceResponse response(ProduceRequest request, List<AppendReply> replies) {
        Iterator<AppendReply> reply = replies.iterator();
        List<TopicProduceResponse> topics = new ArrayList<>(request.topicData().size());
        for (ProduceRequest.TopicProduceData topic : request.topicData()) {
            List<PartitionProduceResponse> partitions =
                    new ArrayList<>(topic.partitionData().size());
            for (ProduceRequest.PartitionProduceData partition : topic.partitionData()) {
                PartitionProduceResponse response = partition(partition.index(), reply.next());
                if (response.errorCode() == ErrorCode.NOT_LEADER_OR_FOLLOWER.code()) {
                    hintAtLeader(topic, response);
                }
                partitions.add(response);
            }
            topics.add(new TopicProduceResponse()
                    .name(topic.name())
                    .topicId(topic.topicId())
                    .partitionResponses(partitions));
        }
        ProduceResponse response = new ProduceResponse().responses(topics);
        return leaders.isEmpty() ? response : response.nodeEndpoints(new ArrayList<>(leaders.values()));
    }

    private PartitionProduceResponse partition(int index, AppendReply reply) {
        PartitionProduceResponse response = new PartitionProduceResponse().index(index);
        if (reply instanceof AppendReply.Acknowledged acknowledged) {
            return response.baseOffset(acknowledged.baseOffset())
                    .logAppendTimeMs(acknowledged.logAppendTimeMs())
                    .logStartOffset(acknowledged.logStartOffset());
        }
        AppendReply.Refused refused = (AppendReply.Refused) reply;
        return response.errorCode(errorCode(refused.error()))
                .baseOffset(AppendReply.NONE)
                .logStartOffset(refused.logStartOffset())
                .errorMessage(refused.message())
                .recordErrors(recordErrors(refused.faults()));
    }

    /** Replaces {@code UNKNOWN_TOPIC_ID} for clients that send no topic ids, since they may not know this error. */
    private short errorCode(ErrorCode error) {
        boolean unknownToClient = error == ErrorCode.UNKNOWN_TOPIC_ID && version < FIRST_VERSION_BY_TOPIC_ID;
        return (unknownToClient ? ErrorCode.UNKNOWN_TOPIC_OR_PARTITION : error).code();
    }

    private static List<ProduceResponse.BatchIndexAndErrorMessage> recordErrors(List<RecordFault> faults) {
        List<ProduceResponse.BatchIndexAndErrorMessage> errors = new ArrayList<>(faults.size());
        for (RecordFault fault : faults) {
            errors.add(new ProduceResponse.BatchIndexAndErrorMessage()
                    .batchIndex(fault.index())
                    .batchIndexErrorMessage(fault.reason()));
        }
        return errors;
    }

    private void hintAtLeader(ProduceRequest.TopicProduceData topic, PartitionProduceResponse response) {
        String name = topic.topicId().isZero() ? topic.name() : view.nameOf(topic.topicId());
        if (version < FIRST_VERSION_WITH_LEADER_HINTS || name == null) {
            return;
        }
        CurrentLeader leader = CurrentLeader.of(view, name, response.index(), listenerName);
        response.currentLeader(new ProduceResponse.LeaderIdAndEpoch()
                .leaderId(leader.leaderId())
                .leaderEpoch(leader.leaderEpoch()));
        leader.node()
                .ifPresent(node -> leaders.put(
                        node.id(),
                        new ProduceResponse.NodeEndpoint()
                                .nodeId(node.id())
                                .host(node.host())
                                .port(node.port())
                                .rack(node.rack().orElse(null))));
    }
}
