package io.ottla.broker.coordinator.guard;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.coordinator.transaction.MarkerWriter;
import io.ottla.broker.coordinator.transaction.MarkerWriter.Marker;
import io.ottla.broker.data.logs.Answered;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import io.ottla.wire.message.ProduceResponse.PartitionProduceResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * For tests: writes transactions to a simulated broker. Records go to the topic {@code topic}, and markers may go to
 * any partition.
 */
public final class Transactions {
    /** The last version of Produce for old clients. They add a partition to the transaction before they write to it. */
    public static final int OLD_CLIENT = 11;

    /** The first version of Produce for new clients. The broker adds a partition at the first write. */
    public static final int NEW_CLIENT = 12;

    private final Requests requests;
    private final MarkerWriter markers;

    public record Producer(long id, int epoch) {}

    public Transactions(Requests requests, MarkerWriter markers) {
        this.requests = requests;
        this.markers = markers;
    }

    /** Sends a batch with one record. The answer may come later. */
    public Answered<ProduceResponse> send(int version, int partition, Producer producer, int sequence, String value) {
        BufferRecords batch = Records.records(Records.builder(requests.broker.nowMs(), value)
                .producer(producer.id(), (short) producer.epoch(), sequence)
                .transactional());
        ProduceRequest request =
                Requests.produceRequest(-1, "topic", partition, batch).transactionalId("tx");
        return requests.broker.send(requests.produce, version, request);
    }

    /** Sends a batch with one record, and returns the answer. */
    public PartitionProduceResponse produce(int version, int partition, Producer producer, int sequence, String value) {
        Answered<ProduceResponse> answered = send(version, partition, producer, sequence, value);
        requests.broker.settle();
        return only(answered);
    }

    public static PartitionProduceResponse only(Answered<ProduceResponse> answered) {
        return answered.response().responses().getFirst().partitionResponses().getFirst();
    }

    public static ErrorCode error(PartitionProduceResponse response) {
        return ErrorCode.forCode(response.errorCode());
    }

    /** Writes markers to partitions, and returns the answer of each. */
    public Map<TopicPartition, ErrorCode> end(Marker marker, TopicPartition... partitions) {
        Map<TopicPartition, ErrorCode> answers = new TreeMap<>();
        markers.write(marker, List.of(partitions), answers::put);
        requests.broker.settle();
        return answers;
    }

    /** The marker of a commit, from a coordinator whose partition has leader epoch 3. */
    public static Marker commit(Producer producer, int transactionVersion) {
        return new Marker(producer.id(), (short) producer.epoch(), true, 3, (short) transactionVersion);
    }

    /** The marker of an abort, from a coordinator whose partition has leader epoch 3. */
    public static Marker abort(Producer producer, int transactionVersion) {
        return new Marker(producer.id(), (short) producer.epoch(), false, 3, (short) transactionVersion);
    }

    public static TopicPartition partition(int partition) {
        return new TopicPartition("topic", partition);
    }
}
