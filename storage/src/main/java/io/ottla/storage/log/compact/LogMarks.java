package io.ottla.storage.log.compact;

import static io.ottla.storage.log.state.Mark.CLEANED;
import static io.ottla.storage.log.state.Mark.ONCE_CLEANED;
import static io.ottla.storage.log.state.Mark.REMOVED;

import io.ottla.storage.log.CompactionMarks;
import io.ottla.storage.log.state.LogFolder;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.Mark;
import io.ottla.storage.log.state.MarkFiles;
import java.io.IOException;
import java.util.List;

/**
 * Keeps the {@link CompactionMarks} of a log. Each is stored before the change of records that it describes. Made for one
 * call, on the log's thread.
 */
public final class LogMarks {
    private final LogFolder folder;
    private final LogOffsets offsets;
    private final LogHealth health;
    private final MarkFiles markFiles;
    private final LogGuard guard;
    private final LogCompactor compactor;

    LogMarks(
            LogFolder folder,
            LogOffsets offsets,
            LogHealth health,
            MarkFiles markFiles,
            LogGuard guard,
            LogCompactor compactor) {
        this.folder = folder;
        this.offsets = offsets;
        this.health = health;
        this.markFiles = markFiles;
        this.guard = guard;
        this.compactor = compactor;
    }

    public CompactionMarks get() {
        long ownOffset = compactor.cleanedOffset().orElse(0);
        return new CompactionMarks(
                offset(REMOVED), Math.max(offset(CLEANED), ownOffset <= offsets.logEndOffset() ? ownOffset : 0));
    }

    /** Notes that the log gets records from one that may lack tombstones or markers below {@code offset}. */
    public void raiseRemoved(long offset) {
        if (offset > offset(REMOVED)) {
            store(REMOVED, offset);
        }
    }

    /** Notes that the log gets records from one that is cleaned only below {@code offset}. Its own checkpoint stays. */
    public void lowerCleaned(long offset) {
        if (offset < offset(CLEANED)) {
            store(CLEANED, offset);
            force();
        }
    }

    /** Notes that all records were taken from logs that were cleaned below {@code offset}. */
    public void raiseCleaned(long offset) {
        if (offset > offset(CLEANED)) {
            store(CLEANED, offset);
        }
    }

    /** The transaction indexes may lack aborted transactions below this offset, since compaction has removed their records. */
    public long unlistedOffset() {
        return Math.max(offset(ONCE_CLEANED), compactor.everCleanedOffset());
    }

    /** Stores the {@link #unlistedOffset} before the cleaner's checkpoint goes back. */
    void storeUnlisted() {
        store(ONCE_CLEANED, unlistedOffset());
        force();
    }

    /** Notes that the next records at the log's end come from a log with this cleaned offset. */
    public void beforeCopy(long cleanedOffset) {
        long endOffset = offsets.logEndOffset();
        if (endOffset == offsets.logStartOffset() && cleanedOffset > Math.max(endOffset, offset(CLEANED))) {
            store(CLEANED, cleanedOffset);
        } else {
            lowerCleaned(Math.max(cleanedOffset, endOffset));
        }
    }

    /** True if a mark tells of records from {@code offset} on. */
    public boolean reachBeyond(long offset) {
        return Math.max(offset(REMOVED), offset(CLEANED)) > offset;
    }

    /** Notes that a new leader gives the offsets from {@code offset} on to new records. */
    public void endAt(long offset) {
        lowerCleaned(offset);
        if (offset < offset(REMOVED)) {
            store(REMOVED, offset);
        }
    }

    /** Passes the marks on to this log's copy in another data folder. */
    public void copyTo(LogMarks copy) {
        for (Mark mark : List.of(REMOVED, CLEANED, ONCE_CLEANED)) {
            if (markFiles.get().has(mark) || offset(mark) > 0) {
                copy.store(mark, offset(mark));
            }
        }
    }

    /** Stores the mark even if it is 0, since a start would otherwise take the cleaned offset. That serves a lone log. */
    void beforeSwap(long removedOffset) throws IOException {
        long offset = Math.max(removedOffset, offset(REMOVED));
        if (markFiles.get().has(REMOVED) || health.isRepairable()) {
            markFiles.store(REMOVED, offset);
        } else {
            markFiles.noteUnstored(offset);
        }
    }

    private long offset(Mark mark) {
        return markFiles.get().offset(mark);
    }

    private void store(Mark mark, long offset) {
        guard.change("marking the compaction of", () -> markFiles.store(mark, offset));
    }

    /** The folder of a deleted topic may be gone before its log is closed. */
    private void force() {
        guard.change("marking the compaction of", () -> {
            if (folder.disk().exists(folder.path())) {
                folder.forceNames();
            }
        });
    }
}
