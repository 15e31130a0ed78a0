package io.ottla.broker.node.simulation;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.util.ArrayList;
import java.util.List;

/** A producer without idempotence. Each record has a key of its own, and is sent again until it is acknowledged. */
final class CountingWriter extends SimulatedClient {
    private final PartitionId partition;
    private final int acks;
    private final List<String> acknowledgedKeys = new ArrayList<>();

    CountingWriter(SimulatedCluster cluster, PartitionId partition, int acks) {
        super(cluster);
        this.partition = partition;
        this.acks = acks;
    }

    List<String> acknowledgedKeys() {
        return acknowledgedKeys;
    }

    @Override
    PartitionId target() {
        return partition;
    }

    /** As in Java's producer. A request that times out may be stored twice without any election. */
    @Override
    int requestTimeoutMs() {
        return 30_000;
    }

    @Override
    void send(SimulatedProcess to, long request) {
        String key = "record %d of client %d with acks=%d".formatted(acknowledgedKeys.size(), address, acks);
        BatchBuilder batch = new BatchBuilder().append(cluster.network().nowMs(), Records.bytes(key), null);
        ProduceRequest produce = Requests.produceRequest(acks, "", partition.partition(), Records.records(batch));
        produce.topicData().getFirst().topicId(partition.topicId());
        to.<ProduceResponse>handle(
                ApiKey.PRODUCE, 13, produce, response -> answer(to, request, () -> take(response, key)));
    }

    private void take(ProduceResponse response, String key) {
        ErrorCode error = ErrorCode.forCode(
                response.responses().getFirst().partitionResponses().getFirst().errorCode());
        if (error == ErrorCode.NONE) {
            acknowledgedKeys.add(key);
            succeeded();
        } else {
            failed(error);
        }
    }
}
