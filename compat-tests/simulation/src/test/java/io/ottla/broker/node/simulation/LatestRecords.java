package io.ottla.broker.node.simulation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.batch.TransactionMarker;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * The latest record of each key in a compacted log with transactions, as a consumer with {@code read_committed} sees it.
 * It takes the batches in the order of their offsets, and shares no code with the broker's compaction.
 */
final class LatestRecords {
    private final Map<String, Entry> latest = new TreeMap<>();

    /** By producer id, the records that await their marker. */
    private final Map<Long, List<Entry>> open = new HashMap<>();

    private final LongConsumer onObsolete;

    private record Entry(String key, long offset, long batchOffset, boolean isTombstone) {}

    /** @param onObsolete gets the offset of each batch that compaction may change or remove from now on */
    LatestRecords(LongConsumer onObsolete) {
        this.onObsolete = onObsolete;
    }

    /** Checks that a replica has the same value of each key as the whole history, and no open transaction. */
    static void check(CommittedRecords records, SimulatedHost host) {
        LatestRecords expected = of(records.batches().keySet().stream().map(records.history::at));
        LatestRecords found = of(records.files.batchesOn(host));
        if (!found.open.isEmpty() || !found.values().equals(expected.values())) {
            throw records.failure(
                    "node " + host.id + " has the values " + found.values() + " and the open transactions " + found.open
                            + " in place of " + expected.values(),
                    records.end());
        }
    }

    private static LatestRecords of(Stream<RecordBatch> batches) {
        LatestRecords log = new LatestRecords(offset -> {});
        batches.sorted(Comparator.comparingLong(RecordBatch::baseOffset)).forEach(log::add);
        return log;
    }

    private List<Long> values() {
        return latest.values().stream()
                .filter(entry -> !entry.isTombstone())
                .map(Entry::offset)
                .toList();
    }

    void add(RecordBatch batch) {
        if (batch.isControl() || batch.recordCount() == 0) {
            onObsolete.accept(batch.baseOffset());
        }
        try (RecordReader records = RecordReader.open(batch, Integer.MAX_VALUE)) {
            for (int i = 0; i < batch.recordCount(); i++) {
                add(batch, records.next());
            }
        }
    }

    private void add(RecordBatch batch, BatchRecord record) {
        if (batch.isControl()) {
            end(batch.producerId(), TransactionMarker.of(record).commit());
            return;
        }
        String key = ISO_8859_1.decode(record.key().duplicate()).toString();
        Entry entry = new Entry(key, record.offset(), batch.baseOffset(), record.value() == null);
        if (entry.isTombstone()) {
            onObsolete.accept(entry.batchOffset());
        }
        if (batch.isTransactional()) {
            open.computeIfAbsent(batch.producerId(), any -> new ArrayList<>()).add(entry);
        } else {
            commit(entry);
        }
    }

    private void end(long producerId, boolean commits) {
        for (Entry entry : open.getOrDefault(producerId, List.of())) {
            if (commits) {
                commit(entry);
            } else {
                onObsolete.accept(entry.batchOffset());
            }
        }
        open.remove(producerId);
    }

    /** The offsets decide between two transactions, whichever commits first. */
    private void commit(Entry entry) {
        latest.merge(entry.key(), entry, (one, other) -> {
            boolean isLater = other.offset() > one.offset();
            onObsolete.accept((isLater ? one : other).batchOffset());
            return isLater ? other : one;
        });
    }
}
