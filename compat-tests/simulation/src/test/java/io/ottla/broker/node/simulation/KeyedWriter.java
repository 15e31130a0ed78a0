package io.ottla.broker.node.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Writes new values for a few keys, to a topic that compaction or retention keeps short. Such a log has gaps and a
 * moving start, which no node may take for damage. Some keys are never written again.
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
    private static final int KEPT_KEYS = 12;
    private static final int KEPT_ONE_IN = 10;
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
        String lasting = written % KEPT_ONE_IN == 2 && written < KEPT_ONE_IN * KEPT_KEYS
                ? "kept " + written
                : "lasting " + written % KEYS;
        String key = written % 2 == 0 ? lasting : "passing " + (written / 4 - (deletes ? 2 : 0));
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

    /** Checks that a replica has the latest value of each key, and no deleted key. Leaves out keys whose latest record is lost. */
    static void checkKeys(CommittedRecords records, SimulatedHost host) {
        long start = records.logOn(host).orElseThrow().logStartOffset();
        Map<String, Long> values =
                values(records.files.batchesOn(host).sorted(Comparator.comparingLong(RecordBatch::baseOffset)), start);
        records.history.latestOfKey().forEach((key, latest) -> {
            long offset = latest.baseOffset();
            boolean isRight = (isTombstone(latest) || offset < start)
                    ? !values.containsKey(key)
                    : values.getOrDefault(key, -1L) == offset;
            if (!isRight
                    && records.history.isInLine(latest)
                    && !records.history.lost().contains(offset)) {
                throw records.failure("node " + host.id + " has the offset " + values.get(key) + " for " + key, offset);
            }
        });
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

    /** Batches of transactions, and those that compaction has emptied, have no key that counts. */
    static boolean haveSameKey(RecordBatch one, RecordBatch other) {
        return Stream.of(one, other).allMatch(batch -> batch.recordCount() > 0 && !batch.isTransactional())
                && keyOf(one).equals(keyOf(other));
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
