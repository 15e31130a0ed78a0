package io.ottla.broker.coordinator.guard.remote;

import io.ottla.broker.coordinator.transaction.MarkerWriter;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.WriteTxnMarkersRequest;
import io.ottla.wire.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.ottla.wire.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.ottla.wire.message.WriteTxnMarkersResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the markers that end transactions, to partitions of any broker. Each other broker gets one request for all
 * partitions that it leads. May be called from any thread.
 */
public final class RemoteMarkers implements MarkerWriter {
    /** From this version on, WriteTxnMarkers requests have the field {@code transactionVersion}. */
    private static final int FIRST_VERSION_WITH_PROTOCOL = 2;

    /** Stands for a missing answer. The coordinator then writes the marker again. A second marker does no harm. */
    private static final ErrorCode TRY_AGAIN = ErrorCode.NOT_LEADER_OR_FOLLOWER;

    private final MarkerWriter own;
    private final OtherBrokers brokers;

    /** @param own writes to the partitions that this broker leads, and refuses those whose leader is unknown */
    public RemoteMarkers(MarkerWriter own, OtherBrokers brokers) {
        this.own = own;
        this.brokers = brokers;
    }

    @Override
    public void write(Marker marker, Collection<TopicPartition> targets, Answer answer) {
        List<TopicPartition> here = new ArrayList<>();
        Map<PeerAddress, List<TopicPartition>> elsewhere = new LinkedHashMap<>();
        for (TopicPartition target : targets) {
            Optional<PeerAddress> leader = brokers.leaderOf(target);
            List<TopicPartition> ofLeader =
                    leader.isEmpty() ? here : elsewhere.computeIfAbsent(leader.get(), any -> new ArrayList<>());
            ofLeader.add(target);
        }
        if (!here.isEmpty()) {
            own.write(marker, here, answer);
        }
        elsewhere.forEach((leader, ofLeader) -> brokers.callForMarkers(
                leader, call(marker, ofLeader), outcome -> tell(leader, ofLeader, outcome, answer)));
    }

    private PeerCall<WriteTxnMarkersResponse> call(Marker marker, List<TopicPartition> targets) {
        return new PeerCall<>(
                ApiKey.WRITE_TXN_MARKERS,
                ApiKey.WRITE_TXN_MARKERS.versions(),
                version -> request(marker, targets, version),
                WriteTxnMarkersResponse::read,
                brokers.timeoutMs());
    }

    private static WriteTxnMarkersRequest request(Marker marker, List<TopicPartition> targets, int version) {
        Map<String, List<Integer>> byTopic = new LinkedHashMap<>();
        targets.forEach(target -> byTopic.computeIfAbsent(target.topic(), any -> new ArrayList<>())
                .add(target.partition()));
        List<WritableTxnMarkerTopic> topics = new ArrayList<>();
        byTopic.forEach((name, partitions) ->
                topics.add(new WritableTxnMarkerTopic().name(name).partitionIndexes(partitions)));
        WritableTxnMarker written = new WritableTxnMarker()
                .producerId(marker.producerId())
                .producerEpoch(marker.producerEpoch())
                .transactionResult(marker.committed())
                .coordinatorEpoch(marker.coordinatorEpoch())
                .topics(topics);
        if (version >= FIRST_VERSION_WITH_PROTOCOL) {
            written.transactionVersion((byte) marker.transactionVersion());
        }
        return new WriteTxnMarkersRequest().markers(List.of(written));
    }

    private void tell(
            PeerAddress leader, List<TopicPartition> targets, Outcome<WriteTxnMarkersResponse> outcome, Answer answer) {
        Map<TopicPartition, ErrorCode> errors = new HashMap<>();
        if (outcome instanceof Outcome.Answered<WriteTxnMarkersResponse> answered) {
            answered.response()
                    .markers()
                    .forEach(marker -> marker.topics()
                            .forEach(topic -> topic.partitions()
                                    .forEach(partition -> errors.put(
                                            new TopicPartition(topic.name(), partition.partitionIndex()),
                                            ErrorCode.forCode(partition.errorCode())))));
        }
        if (errors.containsValue(ErrorCode.NOT_LEADER_OR_FOLLOWER)
                || errors.containsValue(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION)) {
            brokers.markerPeers().lookAgain(leader);
        }
        targets.forEach(target -> answer.written(target, errors.getOrDefault(target, TRY_AGAIN)));
    }
}
