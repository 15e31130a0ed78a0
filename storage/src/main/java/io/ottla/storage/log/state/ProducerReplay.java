package io.ottla.storage.log.state;

import io.ottla.storage.log.LogCondition;
import io.ottla.storage.producer.ProducerAppend;
import io.ottla.storage.producer.ProducerSettings;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.segment.BatchVisitor;
import io.ottla.storage.segment.LogSegment;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;

/**
 * Rebuilds the producer state at an offset of the log. Loads the newest snapshot up to that offset, and then applies
 * the batches after the snapshot. Used by the thread that owns or recovers the log.
 */
public final class ProducerReplay implements BatchVisitor {
    private final ProducerStateTable producers;
    private final ProducerSnapshotFiles snapshots;
    private final LogHealth health;
    private long nowMs;

    /** @param health learns of the batches that the state lacks because they are damaged */
    public ProducerReplay(ProducerStateTable producers, ProducerSnapshotFiles snapshots, LogHealth health) {
        this.health = health;
        this.producers = producers;
        this.snapshots = snapshots;
    }

    /** The producers of a log at an earlier offset, with those that have expired since. */
    public static ProducerSnapshot stateAt(LogState log, long offset) throws IOException {
        ProducerStateTable then = new ProducerStateTable(log.folder().partition(), ProducerSettings.DEFAULTS);
        then.useArrivals(log.marks().arrivals());
        new ProducerReplay(then, log.snapshots(), new LogHealth(LogCondition.SOUND))
                .rebuild(log.segments(), log.offsets().logStartOffset(), offset, 0);
        return then.snapshot();
    }

    /** Replaces the producer state by the one at {@code endOffset}. */
    public void rebuild(Segments segments, long logStartOffset, long endOffset, long nowMs) throws IOException {
        rebuildFrom(snapshots.newest(endOffset), segments, logStartOffset, endOffset, nowMs);
    }

    void rebuildFrom(
            Optional<ProducerSnapshotFiles.Loaded> snapshot,
            Segments segments,
            long logStartOffset,
            long endOffset,
            long nowMs)
            throws IOException {
        this.nowMs = nowMs;
        if (snapshot.isPresent()) {
            producers.restore(snapshot.get().snapshot(), snapshot.get().offset());
        } else {
            producers.clear(logStartOffset);
        }
        // Begins at the snapshot, even if that is before the log's start. The batches in between may end
        // transactions that are open in the snapshot.
        int last = segments.floor(endOffset - 1);
        for (int i = Math.max(0, segments.floor(producers.endOffset()));
                i <= last && producers.endOffset() < endOffset;
                i++) {
            long toOffset = i < last ? segments.get(i + 1).baseOffset() : endOffset;
            try {
                segments.get(i).forEachBatch(producers.endOffset(), toOffset, this);
            } catch (NoSuchFileException missing) {
                if (!health.isRepairable()) {
                    throw missing;
                }
                health.noteDamage(segments.get(i).baseOffset(), toOffset);
            }
        }
        producers.advanceTo(endOffset);
        producers.logStartAdvanced(logStartOffset);
        producers.endReplay(nowMs);
    }

    @Override
    public void visit(LogSegment segment, RecordBatch batch, int position) throws IOException {
        Optional<ProducerAppend> append = ProducerAppends.read(segment, batch, position);
        append.ifPresent(producers::apply);
        producers.thinOut(nowMs);
        producers.advanceTo(batch.nextOffset());
    }

    @Override
    public boolean doubts(RecordBatch header) {
        return ProducerAppends.isNews(header, producers);
    }

    @Override
    public void passDamagedBatch(RecordBatch header) {
        producers.advanceTo(header.nextOffset());
        health.noteDamage(header.baseOffset(), header.nextOffset());
    }

    @Override
    public void passDamage(long fromOffset, long toOffset) {
        health.noteDamage(fromOffset, toOffset);
    }

    @Override
    public void passDamagedMarker(long producerId, long offset) {
        producers.applyDamagedMarker(producerId, offset);
    }
}
