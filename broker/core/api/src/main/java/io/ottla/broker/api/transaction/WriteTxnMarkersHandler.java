package io.ottla.broker.api.transaction;

import io.ottla.broker.coordinator.transaction.MarkerWriter;
import io.ottla.broker.coordinator.transaction.MarkerWriter.Marker;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.controller.access.Operation;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.WriteTxnMarkersRequest;
import io.ottla.wire.message.WriteTxnMarkersRequest.WritableTxnMarker;
import io.ottla.wire.message.WriteTxnMarkersRequest.WritableTxnMarkerTopic;
import io.ottla.wire.message.WriteTxnMarkersResponse;
import io.ottla.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerPartitionResult;
import io.ottla.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerResult;
import io.ottla.wire.message.WriteTxnMarkersResponse.WritableTxnMarkerTopicResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * WriteTxnMarkers, versions 1 and 2: ends transactions on their partitions, by writing a marker to each. The request
 * comes from the transaction coordinators of other brokers, or from an operator who aborts a transaction that hangs.
 * The response is sent when each marker is committed or refused. Version 1 does not contain {@code
 * transaction.version}. The value is then 0.
 */
public final class WriteTxnMarkersHandler implements ApiHandler<WriteTxnMarkersRequest, WriteTxnMarkersResponse> {
    private final MarkerWriter markers;

    public WriteTxnMarkersHandler(MarkerWriter markers) {
        this.markers = markers;
    }

    @Override
    public ApiKey key() {
        return ApiKey.WRITE_TXN_MARKERS;
    }

    @Override
    public Permit<WriteTxnMarkersRequest, WriteTxnMarkersResponse> permit(
            RequestContext context, WriteTxnMarkersRequest request) {
        return context.access().sees(Operation.ALTER)
                ? Permit.whole()
                : Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    /**
     * Brokers send this request to each other, and are never throttled. Only clients without the right to send it are
     * throttled.
     */
    @Override
    public boolean isThrottled(RequestContext context, WriteTxnMarkersRequest request) {
        return !context.access().sees(Operation.ALTER) && !context.access().sees(Operation.CLUSTER_ACTION);
    }

    @Override
    public void handle(
            RequestContext context, WriteTxnMarkersRequest request, Responder<WriteTxnMarkersResponse> responder) {
        List<RequestedMarker> asked =
                request.markers().stream().map(WriteTxnMarkersHandler::asked).toList();
        int writes = asked.stream().mapToInt(one -> one.partitions().size()).sum();
        if (writes == 0) {
            responder.send(response(asked));
            return;
        }
        AtomicInteger left = new AtomicInteger(writes);
        for (RequestedMarker one : asked) {
            MarkerWriter.Answer answer = (partition, error) -> {
                one.errors().put(partition, error);
                if (left.decrementAndGet() == 0) {
                    responder.send(response(asked));
                }
            };
            ErrorCode refusal = check(one.marker());
            if (refusal == ErrorCode.NONE) {
                markers.write(one.marker(), one.partitions(), answer);
            } else {
                one.partitions().forEach(partition -> answer.written(partition, refusal));
            }
        }
    }

    /** A log cannot store a marker that belongs to no producer. */
    private static ErrorCode check(Marker marker) {
        if (marker.producerId() < 0) {
            return ErrorCode.INVALID_PRODUCER_ID_MAPPING;
        }
        return marker.producerEpoch() < 0 ? ErrorCode.INVALID_PRODUCER_EPOCH : ErrorCode.NONE;
    }

    /**
     * A marker of the request, with the results so far.
     *
     * @param partitions each once, even if it is named several times
     * @param errors the results by partition. Several threads add results
     */
    private record RequestedMarker(
            WritableTxnMarker asked,
            Marker marker,
            List<TopicPartition> partitions,
            Map<TopicPartition, ErrorCode> errors) {}

    private static RequestedMarker asked(WritableTxnMarker marker) {
        List<TopicPartition> partitions = marker.topics().stream()
                .flatMap(topic ->
                        topic.partitionIndexes().stream().map(partition -> new TopicPartition(topic.name(), partition)))
                .distinct()
                .toList();
        Marker written = new Marker(
                marker.producerId(),
                marker.producerEpoch(),
                marker.transactionResult(),
                marker.coordinatorEpoch(),
                marker.transactionVersion());
        return new RequestedMarker(marker, written, partitions, new ConcurrentHashMap<>());
    }

    private static WriteTxnMarkersResponse response(List<RequestedMarker> asked) {
        return new WriteTxnMarkersResponse()
                .markers(asked.stream()
                        .map(one -> result(one.asked(), one.errors()))
                        .toList());
    }

    private static WritableTxnMarkerResult result(WritableTxnMarker marker, Map<TopicPartition, ErrorCode> errors) {
        List<WritableTxnMarkerTopicResult> topics = new ArrayList<>();
        for (WritableTxnMarkerTopic topic : marker.topics()) {
            topics.add(new WritableTxnMarkerTopicResult()
                    .name(topic.name())
                    .partitions(topic.partitionIndexes().stream()
                            .map(partition -> new WritableTxnMarkerPartitionResult()
                                    .partitionIndex(partition)
                                    .errorCode(errors.get(new TopicPartition(topic.name(), partition))
                                            .code()))
                            .toList()));
        }
        return new WritableTxnMarkerResult().producerId(marker.producerId()).topics(topics);
    }

    @Override
    public Optional<WriteTxnMarkersResponse> failure(
            RequestContext context, WriteTxnMarkersRequest request, ErrorCode error) {
        List<RequestedMarker> asked =
                request.markers().stream().map(WriteTxnMarkersHandler::asked).toList();
        asked.forEach(one -> one.partitions().forEach(partition -> one.errors().put(partition, error)));
        return Optional.of(response(asked));
    }
}
