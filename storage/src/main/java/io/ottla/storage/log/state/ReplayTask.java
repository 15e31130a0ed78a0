package io.ottla.storage.log.state;

import io.ottla.storage.Invariant;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.LogCondition;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the producers at the offset of a truncation, which may take the read of a whole segment. The log's owner creates
 * the task, any thread may {@link #run} it, and the owner then {@linkplain #restoreIn uses} it. It changes no file.
 */
public final class ReplayTask {
    private static final Logger LOG = LoggerFactory.getLogger(ReplayTask.class);

    /** The log's owner reads less than this itself. */
    private static final int BYTES_MIN = 512 << 10;

    private static final int OPEN_FILES = 2;

    private final Path folder;
    private final List<SegmentFacts> segments;
    private final OptionalLong snapshotOffset;
    private final long logStartOffset;
    private final long endOffset;
    private final long nowMs;
    private final ProducerStateTable producers;
    private final LogHealth health = new LogHealth(LogCondition.SOUND);
    private boolean isComplete;

    private ReplayTask(LogState log, List<LogSegment> segments, long endOffset, long nowMs) {
        this.folder = log.folder().path();
        this.segments = segments.stream().map(LogSegment::facts).toList();
        this.snapshotOffset = log.snapshots().floor(endOffset);
        this.logStartOffset = log.offsets().logStartOffset();
        this.endOffset = endOffset;
        this.nowMs = nowMs;
        this.producers = log.producers().forReplay();
    }

    /** Empty if a truncation to {@code endOffset} has little to read. */
    public static Optional<ReplayTask> before(long endOffset, LogState log, long nowMs) {
        long fromOffset = log.snapshots().floor(endOffset).orElse(log.offsets().logStartOffset());
        if (fromOffset >= endOffset || log.producers().canUndoFrom(endOffset)) {
            return Optional.empty();
        }
        List<LogSegment> read = log.segments()
                .view()
                .subList(
                        Math.max(0, log.segments().floor(fromOffset)),
                        log.segments().floor(endOffset - 1) + 1);
        return read.stream().mapToLong(LogSegment::sizeBytes).sum() < BYTES_MIN
                ? Optional.empty()
                : Optional.of(new ReplayTask(log, read, endOffset, nowMs));
    }

    /** Errors are only logged, since the log's owner then reads the same files. */
    public void run(Disk disk) {
        FilePool files = FilePool.forOneTask(disk, OPEN_FILES);
        Segments views = new Segments();
        segments.forEach(facts -> views.add(new LogSegment(files, folder, facts, 0, 0)));
        ProducerSnapshotFiles snapshots = new ProducerSnapshotFiles(disk, folder, List.of());
        try {
            Optional<ProducerSnapshotFiles.Loaded> start = Optional.empty();
            if (snapshotOffset.isPresent()) {
                long offset = snapshotOffset.getAsLong();
                start = Optional.of(new ProducerSnapshotFiles.Loaded(offset, snapshots.read(offset)));
            }
            new ProducerReplay(producers, snapshots, health)
                    .rebuildFrom(start, views, logStartOffset, endOffset, nowMs);
            isComplete = true;
        } catch (IOException | ProducerSnapshot.Corrupt | CorruptLogException unreadable) {
            LOG.info("Could not read the producers of {} in the background: {}", folder, unreadable.toString());
        } finally {
            views.close();
        }
    }

    /** Gives the truncated log its producers. Returns false if the task has not found them. */
    public boolean restoreIn(LogState log) {
        Invariant.check(
                endOffset == log.offsets().logEndOffset(),
                "producers are restored at the log's end",
                endOffset,
                log.offsets().logEndOffset());
        if (isComplete) {
            log.producers().replaceBy(producers);
            health.damage().forEach(range -> log.health().noteDamage(range.fromOffset(), range.toOffset()));
        }
        return isComplete;
    }
}
