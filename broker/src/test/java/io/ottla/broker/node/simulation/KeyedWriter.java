package io.ottla.broker.node.simulation;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.log.PartitionLog;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes new values for a few keys, to a topic that compaction or retention keeps short. Such a log has gaps and a
 * moving start, which no node may take for damage. It has no {@link CommittedRecords}.
 */
final class KeyedWriter extends SimulatedClient {
    static final String TOPIC = "short";
    static final List<Map<String, String>> CONFIGS = List.of(
            Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.1"), Map.of("retention.bytes", "2000"));
    private static final int KEYS = 3;
    private static final int VALUE_BYTES = 300;

    private final PartitionId partition;
    private int written;

    KeyedWriter(SimulatedCluster cluster, PartitionId partition) {
        super(cluster);
        this.partition = partition;
    }

    @Override
    PartitionId target() {
        return partition;
    }

    @Override
    void send(SimulatedProcess to, long request) {
        written++;
        BatchBuilder batch =
                new BatchBuilder().append(written, new byte[] {(byte) (written % KEYS)}, new byte[VALUE_BYTES]);
        ProduceRequest produce = Requests.produceRequest(-1, "", partition.partition(), Records.records(batch));
        produce.topicData().getFirst().topicId(partition.topicId());
        to.<ProduceResponse>handle(
                ApiKey.PRODUCE,
                13,
                produce,
                response -> answer(to, request, () -> {
                    ErrorCode error = ErrorCode.forCode(response.responses()
                            .getFirst()
                            .partitionResponses()
                            .getFirst()
                            .errorCode());
                    if (error == ErrorCode.NONE) {
                        succeeded();
                    } else {
                        failed(error);
                    }
                }));
    }

    /** True if all replicas are in sync and undamaged, and agree on the last value of each key. */
    boolean areReplicasEqual() {
        PartitionRegistration now = cluster.metadata().of(partition);
        Map<SimulatedHost, PartitionLog> logs = new LinkedHashMap<>();
        for (int replica :
                now.replicas().filter(id -> !cluster.host(id).isGone()).toList()) {
            Optional<PartitionLog> log = cluster.running(replica)
                    .map(node -> node.partition(partition))
                    .map(Partition::log);
            if (log.isEmpty() || log.get().health().isDamaged() || !now.isr().contains(replica)) {
                return false;
            }
            logs.put(cluster.host(replica), log.get());
        }
        long start = logs.values().stream()
                .mapToLong(PartitionLog::logStartOffset)
                .max()
                .orElseThrow();
        return logs.keySet().stream()
                        .map(host -> lastBatches(host.files(), logs.get(host).folder(), start))
                        .distinct()
                        .count()
                == 1;
    }

    /** The last batch of each key. A batch's timestamp tells its key. */
    private static Map<Long, ByteBuffer> lastBatches(StoredFiles files, Path folder, long fromOffset) {
        Map<Long, ByteBuffer> last = new HashMap<>();
        files.segmentsIn(folder).stream()
                .flatMap(segment -> files.batches(segment).stream())
                .filter(batch -> batch.baseOffset() >= fromOffset && batch.recordCount() > 0)
                .forEach(batch -> last.put(batch.maxTimestamp() % KEYS, batch.bytes()));
        return last;
    }
}
