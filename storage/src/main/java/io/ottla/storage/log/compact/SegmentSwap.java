package io.ottla.storage.log.compact;

import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.flush.LogFlusher;
import io.ottla.storage.log.read.LogReader;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentEnd;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import io.ottla.storage.segment.SegmentFileName.Stage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Puts a segment {@code x} that compaction or a repair has written in the place of closed ones. Runs on the log's thread.
 *
 * <pre>
 *   1  x.log.cleaned → x.log.swap, and its indexes
 *   2  the replaced segments → .deleted
 *   3  x.log.swap → x.log, and its indexes
 * </pre>
 *
 * <p>After a crash in step 1 or earlier, the restart deletes the new files. After a later crash, the restart finishes
 * the replacement. This is also true for a power failure, because file systems keep the order of renames. A log with
 * a list of segments changes the list after step 1, and its restart keeps the segments that the list then has.
 */
public final class SegmentSwap {
    /** Replaced segments wait for their deletion only while the disk has room for this many logs of the same size. */
    private static final int AMPLE_ROOM_LOGS = 16;

    private static final List<Kind> FILES =
            List.of(Kind.LOG, Kind.OFFSET_INDEX, Kind.TIME_INDEX, Kind.TRANSACTION_INDEX);

    private final LogState log;
    private final LogFlusher flusher;
    private final LogReader reader;
    private final SegmentFacts written;

    /** @param written the new segment, whose files are on disk */
    public SegmentSwap(LogState log, LogFlusher flusher, LogReader reader, SegmentFacts written) {
        this.log = log;
        this.flusher = flusher;
        this.reader = reader;
        this.written = written;
    }

    /**
     * Replaces {@code count} segments, from the one with the same base offset on.
     *
     * @return the shortage that has prevented it. The old segments then stay in use, and the new one is deleted
     */
    public Optional<ShortageException> replace(int count, long nowMs) throws IOException {
        int first = log.segments().floor(written.baseOffset());
        List<LogSegment> old = IntStream.range(first, first + count)
                .mapToObj(log.segments()::get)
                .toList();
        long endOffset;
        try {
            flusher.leaveJournal(old.getLast().baseOffset());
            endOffset =
                    SegmentEnd.ofCleaned(log.environment().files(), log.folder().path(), written);
            rename(Stage.CLEANED, Stage.SWAP);
        } catch (ShortageException shortage) {
            // These go before the .cleaned files, without which a restart would take them for complete.
            delete(Stage.SWAP);
            discard();
            return Optional.of(shortage);
        }
        log.segmentList().beforeSwap(written, endOffset, log.offsets().endOfSegment(first + count - 1));
        if (log.folder().space().isShort(nowMs)) {
            // A full disk may have no room for the names of step 2, and the old files are then deleted at once.
            log.segmentList().force();
        }
        finish(first, old, nowMs);
        return Optional.empty();
    }

    /** Deletes the new segment. */
    public void discard() throws IOException {
        delete(Stage.CLEANED);
    }

    private void finish(int first, List<LogSegment> old, long nowMs) throws IOException {
        List<Path> deleted = new ArrayList<>();
        for (LogSegment segment : old) {
            deleted.addAll(segment.markDeleted());
            if (segment.baseOffset() != written.baseOffset()) {
                deleted.addAll(log.snapshots().markDeleted(segment.baseOffset()));
            }
        }
        log.folder().deleteLater(deleted, nowMs, deleteDelayMs(nowMs));
        rename(Stage.SWAP, Stage.LIVE);
        LogSegment replacement = new LogSegment(
                log.environment().files(),
                log.folder().path(),
                written,
                old.getLast().createdMs(),
                0);
        log.segments().replace(first, old.size(), replacement);
        log.unflushed().noteNamesChanged();
        reader.forget();
    }

    /** Many compactions fit into {@code file.delete.delay.ms}, and could fill the disk. Readers keep their files open. */
    private long deleteDelayMs(long nowMs) {
        return log.folder().space().hasRoomFor(AMPLE_ROOM_LOGS * log.segments().sizeBytes(), nowMs)
                ? log.config().fileDeleteDelayMs()
                : 0;
    }

    private void rename(Stage from, Stage to) throws IOException {
        for (Kind kind : FILES) {
            if (kind != Kind.TRANSACTION_INDEX || written.abortedEntries() > 0) {
                log.withRoom(() -> log.folder().disk().rename(path(kind, from), path(kind, to)));
            }
        }
    }

    private void delete(Stage stage) throws IOException {
        for (Kind kind : FILES) {
            log.folder().disk().delete(path(kind, stage));
        }
    }

    private Path path(Kind kind, Stage stage) {
        return log.folder().resolve(SegmentFileName.of(written.baseOffset(), kind, stage));
    }
}
