package io.ottla.storage.log.compact;

import io.ottla.storage.log.CompactionMarks;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.OffsetMark;
import io.ottla.storage.log.state.StoredMarks;
import java.io.IOException;
import java.nio.file.NoSuchFileException;

/**
 * Keeps the {@link CompactionMarks} of a log. Each is stored before the change of records that it describes. Made for one
 * call, on the log's thread.
 */
public final class LogMarks {
    private final LogState log;
    private final LogGuard guard;
    private final LogCompactor compactor;

    LogMarks(LogState log, LogGuard guard, LogCompactor compactor) {
        this.log = log;
        this.guard = guard;
        this.compactor = compactor;
    }

    public CompactionMarks get() {
        long ownOffset = compactor.cleanedOffset().orElse(0);
        return new CompactionMarks(
                log.marks().removed().offset(),
                Math.max(log.marks().cleaned().offset(), ownOffset <= log.logEndOffset() ? ownOffset : 0));
    }

    /** Notes that the log gets records from one that may lack tombstones or markers below {@code offset}. */
    public void raiseRemoved(long offset) {
        if (offset > log.marks().removed().offset()) {
            change(() -> storeRemoved(offset));
        }
    }

    /** Notes that the log gets records from one that is cleaned only below {@code offset}. Its own checkpoint stays. */
    public void lowerCleaned(long offset) {
        if (offset < log.marks().cleaned().offset()) {
            change(() -> {
                storeCleaned(offset);
                if (log.marks().cleaned().isStored()) {
                    log.environment.disk().forceDirectory(log.folder);
                }
            });
        }
    }

    /** Notes that all records were taken from logs that were cleaned below {@code offset}. */
    public void raiseCleaned(long offset) {
        if (offset > log.marks().cleaned().offset()) {
            change(() -> storeCleaned(offset));
        }
    }

    /** The transaction indexes may lack aborted transactions below this offset, since compaction has removed their records. */
    public long unlistedOffset() {
        return Math.max(log.marks().onceCleaned().offset(), compactor.everCleanedOffset());
    }

    /** Stores the {@link #unlistedOffset} before the cleaner's checkpoint goes back. */
    void storeUnlisted() {
        change(() -> {
            log.noteMarks(log.marks().withOnceCleaned(move(log.marks().onceCleaned(), unlistedOffset())));
            log.environment.disk().forceDirectory(log.folder);
        });
    }

    /** Notes that the next records at the log's end come from a log with this cleaned offset. */
    public void beforeCopy(long cleanedOffset) {
        long endOffset = log.logEndOffset();
        if (endOffset == log.logStartOffset()
                && cleanedOffset > Math.max(endOffset, log.marks().cleaned().offset())) {
            change(() -> storeCleaned(cleanedOffset));
        } else {
            lowerCleaned(Math.max(cleanedOffset, endOffset));
        }
    }

    /** True if a mark tells of records from {@code offset} on. */
    public boolean reachBeyond(long offset) {
        return Math.max(log.marks().removed().offset(), log.marks().cleaned().offset()) > offset;
    }

    /** Notes that a new leader gives the offsets from {@code offset} on to new records. */
    public void endAt(long offset) {
        lowerCleaned(offset);
        if (offset < log.marks().removed().offset()) {
            change(() -> storeRemoved(offset));
        }
    }

    /** Passes the marks on to this log's copy in another data folder. */
    public void copyTo(LogMarks copy) {
        StoredMarks marks = log.marks();
        if (marks.removed().isStored() || marks.removed().offset() > 0) {
            copy.change(() -> copy.storeRemoved(marks.removed().offset()));
        }
        if (marks.cleaned().isStored()) {
            copy.change(() -> copy.storeCleaned(marks.cleaned().offset()));
        }
    }

    /** Stores the mark even if it is 0, since a start would otherwise take the cleaned offset. That serves a lone log. */
    void beforeSwap(long removedOffset) throws IOException {
        OffsetMark mark = log.marks().removed();
        long offset = Math.max(removedOffset, mark.offset());
        if (mark.isStored() || log.health.isRepairable()) {
            storeRemoved(offset);
        } else {
            log.noteMarks(log.marks().withRemoved(mark.inMemoryAt(offset)));
        }
    }

    private void storeRemoved(long offset) throws IOException {
        log.noteMarks(log.marks().withRemoved(move(log.marks().removed(), offset)));
    }

    private void storeCleaned(long offset) throws IOException {
        log.noteMarks(log.marks().withCleaned(move(log.marks().cleaned(), offset)));
    }

    private OffsetMark move(OffsetMark mark, long offset) throws IOException {
        try {
            log.noteNamesChanged();
            return mark.moveTo(offset, log.environment.disk(), log.folder);
        } catch (NoSuchFileException deleted) {
            // The folder of a deleted topic may be gone before its log is closed.
            return mark.inMemoryAt(offset);
        }
    }

    private void change(LogGuard.Change change) {
        guard.runRepeatable("marking the compaction of", () -> {
            change.run();
            return null;
        });
    }
}
