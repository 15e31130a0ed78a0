package io.ottla.broker.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Writes new values for a few keys, to a topic that compaction or retention keeps short. Such a log has gaps and a
 * moving start, which no node may take for damage. It has no {@link CommittedRecords}.
 *
 * <p>Every other record is for a passing key, which is written once and deleted a little later. A replica that misses
 * the tombstone keeps such a key for good.
 */
final class KeyedWriter extends SimulatedClient {
    static final String TOPIC = "short";
    static final Map<String, String> COMPACTED = new TreeMap<>(
            Map.of("cleanup.policy", "compact", "min.cleanable.dirty.ratio", "0.1", "delete.retention.ms", "200"));
    static final List<Map<String, String>> CONFIGS = List.of(COMPACTED, Map.of("retention.bytes", "2000"));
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
        boolean deletes = written % 4 == 3;
        String key = written % 2 == 0 ? "lasting " + written % KEYS : "passing " + (written / 4 - (deletes ? 2 : 0));
        BatchBuilder batch = new BatchBuilder()
                .append(cluster.network().nowMs(), Records.bytes(key), deletes ? null : new byte[VALUE_BYTES]);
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

    /** True if all replicas are in sync and undamaged, and agree on the value of each key and on open transactions. */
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
                        .map(host -> List.of(
                                values(host.files(), logs.get(host).folder(), start),
                                logs.get(host).lastStableOffset()))
                        .distinct()
                        .count()
                == 1;
    }

    /** The offset of each key's value in a log. Records of transactions do not count. */
    static Map<String, Long> values(StoredFiles files, Path folder, long fromOffset) {
        return values(
                files.segmentsIn(folder).stream().flatMap(segment -> files.batches(segment).stream()), fromOffset);
    }

    static Map<String, Long> values(Stream<RecordBatch> batches, long fromOffset) {
        Map<String, Long> values = new TreeMap<>();
        batches.filter(batch -> batch.baseOffset() >= fromOffset && batch.recordCount() > 0 && !batch.isTransactional())
                .forEach(batch ->
                        values.compute(keyOf(batch), (key, before) -> isTombstone(batch) ? null : batch.baseOffset()));
        return values;
    }

    static boolean isTombstone(RecordBatch batch) {
        return ofRecord(batch, only -> only.value() == null);
    }

    static String keyOf(RecordBatch batch) {
        return ofRecord(batch, only -> UTF_8.decode(only.key()).toString());
    }

    private static <T> T ofRecord(RecordBatch batch, Function<BatchRecord, T> part) {
        try (RecordReader records = RecordReader.open(batch, Integer.MAX_VALUE)) {
            return part.apply(records.next());
        }
    }
}
