package io.ottla.broker.node.simulation;

import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Each batch that a partition has committed. A batch only ever changes its state:
 *
 * <pre>
 *   due ──compaction or retention may remove it──► obsolete
 *   due ──no log has it, with an excuse──────────► lost: a hole, or the end of the log
 *   any ──a leader goes on before it─────────────► abandoned: its offset is used again
 * </pre>
 */
final class LogHistory {
    private final Kind kind;

    /** All but the abandoned batches. It has gaps where a damaged leader has committed offsets that it cannot read. */
    private final KnownBatches line = new KnownBatches();

    private final NavigableSet<Long> due = new TreeSet<>();
    private final NavigableSet<Long> lost = new TreeSet<>();
    private final List<RecordBatch> abandoned = new ArrayList<>();
    private final Map<String, RecordBatch> latestOfKey = new TreeMap<>();

    /** Retention has deleted the batches below this offset. */
    private long expiredOffset;

    /** Follows the line of a log of the kind {@link Kind#COMPACTED}. */
    private LatestRecords latestRecords = new LatestRecords(due::remove);

    enum Kind {
        /** Each batch stays. */
        WHOLE,
        /** The topic of the {@link KeyedWriter}, which compaction or retention keeps short. */
        SHORT,
        /** A compacted log of transactions, or of a coordinator. A batch is due until one of its records is obsolete. */
        COMPACTED
    }

    LogHistory(Kind kind) {
        this.kind = kind;
    }

    Kind kind() {
        return kind;
    }

    boolean isCleaned() {
        return kind != Kind.WHOLE;
    }

    KnownBatches line() {
        return line;
    }

    RecordBatch at(long offset) {
        return RecordBatch.at(line.all().get(offset), 0);
    }

    /** The offsets of the batches that a complete log must have. */
    NavigableSet<Long> due() {
        return Collections.unmodifiableNavigableSet(due);
    }

    NavigableSet<Long> lost() {
        return Collections.unmodifiableNavigableSet(lost);
    }

    /** The line without the lost batches that no marker follows. No broker knows of them, so none owes a marker. */
    Map<Long, ByteBuffer> withoutLostOpenBatches() {
        Map<Long, ByteBuffer> kept = new TreeMap<>();
        Set<Long> ended = new HashSet<>();
        for (long offset : line.all().descendingKeySet()) {
            RecordBatch batch = at(offset);
            if (batch.isControl()) {
                ended.add(batch.producerId());
            }
            if (!lost.contains(offset) || !batch.isTransactional() || ended.contains(batch.producerId())) {
                kept.put(offset, line.all().get(offset));
            }
        }
        return kept;
    }

    List<RecordBatch> abandoned() {
        return Collections.unmodifiableList(abandoned);
    }

    /** The value or tombstone that was committed last, for each key of a cleaned log. It may be lost or abandoned. */
    Map<String, RecordBatch> latestOfKey() {
        return Collections.unmodifiableMap(latestOfKey);
    }

    /** Adds a batch, unless it is known. Returns false if another batch has one of its offsets. */
    boolean add(RecordBatch batch) {
        long offset = batch.baseOffset();
        Long before = line.all().floorKey(batch.lastOffset());
        if (before != null && at(before).nextOffset() > offset) {
            // Compaction rewrites tombstones and markers.
            return (isCleaned() && !due.contains(before))
                    ? at(before).partitionLeaderEpoch() == batch.partitionLeaderEpoch()
                    : batch.bytes().equals(line.all().get(before));
        }
        boolean isLast = offset >= line.end();
        line.all().put(offset, batch.bytes());
        if (kind != Kind.SHORT) {
            due.add(offset);
        } else if (batch.recordCount() > 0 && !batch.isTransactional()) {
            addKeyed(at(offset));
        }
        if (kind == Kind.COMPACTED && isLast) {
            latestRecords.add(at(offset));
        } else if (kind == Kind.COMPACTED) {
            replayLine();
        }
        return true;
    }

    private void replayLine() {
        latestRecords = new LatestRecords(due::remove);
        line.all().keySet().forEach(offset -> latestRecords.add(at(offset)));
    }

    private void addKeyed(RecordBatch batch) {
        RecordBatch other = latestOfKey.get(KeyedWriter.keyOf(batch));
        if (other != null && isInLine(other)) {
            if (other.baseOffset() > batch.baseOffset()) {
                return;
            }
            due.remove(other.baseOffset());
        }
        latestOfKey.put(KeyedWriter.keyOf(batch), batch);
        if (!KeyedWriter.isTombstone(batch)) {
            due.add(batch.baseOffset());
        }
    }

    /** True if a due batch has a record with this offset. */
    boolean isDue(long offset) {
        Long first = due.floor(offset);
        return first != null && at(first).nextOffset() > offset;
    }

    /** True if a committed batch has a record with this offset. */
    boolean covers(long offset) {
        Long first = line.all().floorKey(offset);
        return first != null && at(first).nextOffset() > offset;
    }

    /** True for a batch that is due, and for a tombstone that is not lost: a log that ends before it brings a key back. */
    boolean matters(long offset) {
        return due.contains(offset)
                || (offset >= expiredOffset
                        && !lost.contains(offset)
                        && latestOfKey.values().stream()
                                .anyMatch(batch -> batch.baseOffset() == offset && isInLine(batch)));
    }

    boolean isInLine(RecordBatch batch) {
        return batch.bytes().equals(line.all().get(batch.baseOffset()));
    }

    void expireBefore(long offset) {
        due.headSet(offset).clear();
        expiredOffset = Math.max(expiredOffset, offset);
    }

    void lose(long offset) {
        due.remove(offset);
        lost.add(offset);
    }

    void abandonFrom(long offset) {
        line.cutAt(offset).all().values().forEach(bytes -> abandoned.add(RecordBatch.at(bytes, 0)));
        due.tailSet(offset).clear();
        lost.tailSet(offset).clear();
        expiredOffset = Math.min(expiredOffset, offset);
        if (kind == Kind.COMPACTED) {
            replayLine();
        }
    }

    /** The first due offset that is not among these; the end of the history if there is none. */
    long firstMissingOf(Set<Long> found) {
        return due.stream()
                .filter(offset -> !found.contains(offset))
                .findFirst()
                .orElse(line.end());
    }
}
