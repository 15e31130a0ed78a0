package io.ottla.broker.api.fetch;

import io.ottla.broker.api.discovery.CurrentLeader;
import io.ottla.broker.data.fetchsession.FetchAnswer;
import io.ottla.broker.data.fetchsession.FetchTarget;
import io.ottla.broker.data.partition.ArrivalNews;
import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.FetchableTopicResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Builds the response to a fetch, in one version. */
final class FetchAnswers {
    private static final int FIRST_VERSION_WITH_OWN_ERROR = 7;
    /** Up to this version, clients do not know the error for a failed data folder. */
    private static final int LAST_VERSION_WITHOUT_STORAGE_ERROR = 5;

    private static final int FIRST_VERSION_WITH_TAGS = 12;
    private static final int FIRST_VERSION_WITH_LEADER_HINTS = 16;

    private final ClusterViews views;
    private final int version;
    private final String listenerName;

    FetchAnswers(ClusterViews views, int version, String listenerName) {
        this.views = views;
        this.version = version;
        this.listenerName = listenerName;
    }

    FetchResponse response(FetchAnswer<FetchedRecords> answer) {
        Map<Integer, FetchResponse.NodeEndpoint> leaders = new TreeMap<>();
        List<FetchableTopicResponse> topics = new ArrayList<>();
        for (FetchedRecords fetched : answer.partitions()) {
            PartitionData data = data(fetched);
            if (version >= FIRST_VERSION_WITH_LEADER_HINTS) {
                hintAtLeader(fetched, data, leaders);
            }
            topicOf(topics, fetched.target()).partitions().add(data);
        }
        return new FetchResponse()
                .errorCode(answer.error().code())
                .sessionId(answer.sessionId())
                .responses(topics)
                .nodeEndpoints(new ArrayList<>(leaders.values()));
    }

    /** Only successive partitions of a topic share an entry, so the order of the partitions stays the same. */
    private static FetchableTopicResponse topicOf(List<FetchableTopicResponse> topics, FetchTarget target) {
        if (!topics.isEmpty()) {
            FetchableTopicResponse last = topics.getLast();
            if (last.topicId().equals(target.topicId()) && last.topic().equals(target.topicName())) {
                return last;
            }
        }
        FetchableTopicResponse topic =
                new FetchableTopicResponse().topicId(target.topicId()).topic(target.topicName());
        topics.add(topic);
        return topic;
    }

    private PartitionData data(FetchedRecords fetched) {
        PartitionData data = new PartitionData()
                .partitionIndex(fetched.target().partition())
                .errorCode(errorCode(fetched.error()))
                .highWatermark(fetched.highWatermark())
                .lastStableOffset(fetched.offsets().lastStableOffset())
                .logStartOffset(fetched.logStartOffset())
                .abortedTransactions(aborted(fetched.aborted()))
                .records(fetched.records() == null ? BufferRecords.EMPTY : fetched.records());
        FetchedRecords.Offsets offsets = fetched.offsets();
        boolean hasNews = offsets.compaction().isPresent()
                || !offsets.arrivals().isEmpty()
                || offsets.fitness().isPresent();
        if (hasNews && version >= FIRST_VERSION_WITH_TAGS) {
            data.unknownTaggedFields(newsOf(offsets));
        }
        fetched.readReplica().ifPresent(data::preferredReadReplica);
        fetched.divergingEpoch()
                .ifPresent(end -> data.divergingEpoch(
                        new FetchResponse.EpochEndOffset().epoch(end.epoch()).endOffset(end.endOffset())));
        return data;
    }

    /** The fields for another replica, in the order of their tags. */
    private static List<RawTaggedField> newsOf(FetchedRecords.Offsets offsets) {
        List<RawTaggedField> fields = new ArrayList<>(3);
        offsets.compaction().ifPresent(news -> fields.add(news.toField()));
        offsets.gap().ifPresent(gap -> fields.add(gap.toField()));
        if (!offsets.arrivals().isEmpty()) {
            fields.add(ArrivalNews.toField(offsets.arrivals()));
        }
        offsets.fitness().ifPresent(fitness -> fields.add(fitness.toField()));
        return fields;
    }

    private short errorCode(ErrorCode error) {
        boolean unknownToClient =
                error == ErrorCode.KAFKA_STORAGE_ERROR && version <= LAST_VERSION_WITHOUT_STORAGE_ERROR;
        return (unknownToClient ? ErrorCode.NOT_LEADER_OR_FOLLOWER : error).code();
    }

    private static List<FetchResponse.AbortedTransaction> aborted(List<AbortedTransaction> aborted) {
        if (aborted == null) {
            return null;
        }
        List<FetchResponse.AbortedTransaction> listed = new ArrayList<>(aborted.size());
        for (AbortedTransaction transaction : aborted) {
            listed.add(new FetchResponse.AbortedTransaction()
                    .producerId(transaction.producerId())
                    .firstOffset(transaction.firstOffset()));
        }
        return listed;
    }

    private void hintAtLeader(
            FetchedRecords fetched, PartitionData data, Map<Integer, FetchResponse.NodeEndpoint> leaders) {
        if (fetched.error() != ErrorCode.NOT_LEADER_OR_FOLLOWER && fetched.error() != ErrorCode.FENCED_LEADER_EPOCH) {
            return;
        }
        ClusterView view = views.current();
        String topic = view.nameOf(fetched.target().topicId());
        CurrentLeader leader = topic == null
                ? CurrentLeader.UNKNOWN
                : CurrentLeader.of(view, topic, fetched.target().partition(), listenerName);
        data.currentLeader(
                new FetchResponse.LeaderIdAndEpoch().leaderId(leader.leaderId()).leaderEpoch(leader.leaderEpoch()));
        leader.node()
                .ifPresent(node -> leaders.put(
                        node.id(),
                        new FetchResponse.NodeEndpoint()
                                .nodeId(node.id())
                                .host(node.host())
                                .port(node.port())
                                .rack(node.rack().orElse(null))));
    }

    /** Refuses a whole request. Old versions have errors only for partitions. */
    static FetchResponse refusal(FetchRequest request, int version, ErrorCode error) {
        if (version >= FIRST_VERSION_WITH_OWN_ERROR) {
            return new FetchResponse().errorCode(error.code());
        }
        List<FetchableTopicResponse> topics = new ArrayList<>();
        for (FetchRequest.FetchTopic topic : request.topics()) {
            List<PartitionData> partitions = new ArrayList<>();
            for (FetchRequest.FetchPartition partition : topic.partitions()) {
                partitions.add(new PartitionData()
                        .partitionIndex(partition.partition())
                        .errorCode(error.code())
                        .highWatermark(-1)
                        .records(BufferRecords.EMPTY));
            }
            topics.add(new FetchableTopicResponse().topic(topic.topic()).partitions(partitions));
        }
        return new FetchResponse().responses(topics);
    }
}
