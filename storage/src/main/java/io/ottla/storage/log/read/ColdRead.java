package io.ottla.storage.log.read;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.NoPermissionException;
import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.segment.BatchPlace;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.Damage;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentCheck;
import io.ottla.storage.segment.SegmentFacts;
import io.ottla.storage.segment.SegmentPages;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a part of a log from the disk into the page cache, and checks its batches. The log's owner can then read these
 * batches without waiting for the disk. The owner creates the read, any thread may {@link #run} it, and the owner then
 * calls {@link ColdReads#ended}.
 *
 * <pre>
 *   fromOffset              toOffset                the end of what is read
 *   │ readers that start     │                       │
 *   │ here find their        │                       │
 *   │ records in memory      │                       │
 *   └───── aheadBytes ───────┴────── maxBytes ───────┘
 * </pre>
 *
 * <p>A reader takes up to {@code maxBytes}. So even a reader that starts just before {@code toOffset} finds all its
 * records in memory.
 */
public final class ColdRead {
    /** The segment's log file and its offset index. */
    private static final int OPEN_FILES = 2;

    private static final Logger LOG = LoggerFactory.getLogger(ColdRead.class);

    private final Source source;
    private final long fromOffset;
    private final int maxBytes;
    private final int aheadBytes;
    private final Age age;
    private long toOffset;
    private int readBytes;
    private int goodBytes;
    private long nextOffset;
    private boolean lackedFiles;
    private Optional<Damage> damage = Optional.empty();

    /** The extent of a check. */
    public enum Check {
        /** Finds the batches that a client cannot read, such as those with a bad sector. For a log without other replicas. */
        RECORDS,
        /** Also finds wrong leader epochs and missing files, and ends before known damage, which may be a hole. */
        REPLICA,
        /** Also tries known read errors again, and finds files that the disk cannot open. For reads that the owner does not repeat. */
        SCRUB
    }

    /** How old the records of a read are. */
    enum Age {
        /** Near the log's end. Their readers have merely paused, or the broker has restarted. */
        TAIL,
        /** Written so lately that other readers expect them in memory. */
        RECENT,
        HISTORY
    }

    /**
     * The segment to read.
     *
     * @param readsTransactionIndex true if a known read error may be one of that index
     * @param rewrites how often the log's files had been compacted or truncated when the read was created
     */
    record Source(
            Disk disk,
            Path folder,
            SegmentFacts segment,
            SegmentCheck.Expected expected,
            Check check,
            boolean readsTransactionIndex,
            long rewrites) {}

    ColdRead(Source source, long fromOffset, int maxBytes, int aheadBytes, Age age) {
        this.age = age;
        this.source = source;
        this.fromOffset = fromOffset;
        this.maxBytes = maxBytes;
        this.aheadBytes = aheadBytes;
        this.toOffset = fromOffset;
        this.goodBytes = maxBytes;
        this.nextOffset = fromOffset;
    }

    /**
     * Reads, and waits for the disk. Errors other than {@link #damage} are only logged, since the log's owner reads the
     * same batches again.
     */
    public void run() {
        LogSegment view =
                new LogSegment(FilePool.forOneTask(source.disk(), OPEN_FILES), source.folder(), source.segment(), 0, 0);
        try {
            read(view);
        } catch (CorruptLogException damaged) {
            refuse(0, damaged.damage());
        } catch (IOException | RuntimeException | OutOfMemoryError refused) {
            if (isLossOfFile(refused)) {
                String description =
                        "Segment " + view.baseOffset() + " in " + source.folder() + " cannot be read: " + refused;
                refuse(
                        0,
                        new Damage(
                                fromOffset,
                                Damage.SEGMENT_END,
                                description,
                                !(refused instanceof NoSuchFileException)));
            } else {
                lackedFiles = refused instanceof OutOfFilesException;
                LOG.info("Could not read ahead in {}", source.folder(), refused);
            }
        } finally {
            view.close();
        }
    }

    /** True if a new copy of the file may mend the error. A deleted topic loses its whole folder instead. */
    private boolean isLossOfFile(Throwable refused) {
        boolean counts = switch (source.check()) {
            case RECORDS -> false;
            case REPLICA -> refused instanceof NoSuchFileException;
            case SCRUB ->
                refused instanceof IOException
                        && !(refused instanceof ShortageException)
                        && !(refused instanceof NoPermissionException);
        };
        try {
            return counts && source.disk().exists(source.folder());
        } catch (IOException unknown) {
            return false;
        }
    }

    private void read(LogSegment view) throws IOException {
        SegmentCheck.Expected expected = source.expected();
        SegmentPages pages = new SegmentPages(view);
        if (source.check() != Check.SCRUB) {
            pages.loadIndex();
        }
        if (source.readsTransactionIndex()) {
            view.collectAborted(Long.MIN_VALUE, Long.MAX_VALUE, new ArrayList<>());
        }
        Optional<BatchPlace> first = view.find(fromOffset);
        if (first.isEmpty()) {
            nextOffset = expected.stopOffset();
            if (source.check() != Check.RECORDS) {
                // The reader would get batches of the next segment, which need a check of their own.
                goodBytes = 0;
            } else {
                toOffset = nextOffset;
            }
            return;
        }
        long mark = (long) first.get().position() + aheadBytes;
        SegmentCheck.Result result =
                new SegmentCheck(view, expected).run(fromOffset, first.get(), mark, mark + maxBytes);
        readBytes = result.endPosition() - first.get().position();
        if (age == Age.HISTORY) {
            pages.readHistory(first.get().position(), result.endPosition());
        }
        nextOffset = Math.max(fromOffset, result.nextOffset());
        if (result.damage().isPresent()) {
            refuse(readBytes, result.damage().get());
        } else if (nextOffset == expected.stopOffset() && result.endPosition() < view.sizeBytes()) {
            goodBytes = readBytes;
        } else {
            toOffset = result.offsetAtMark();
        }
    }

    /**
     * Notes damage. {@link #toOffset} stays equal to {@link #fromOffset}, so the range does not count as cached. The
     * next read of the range needs another {@link ColdRead}, which checks the batches again.
     */
    private void refuse(int good, Damage found) {
        goodBytes = good;
        // The range includes the offset at which the check has stopped. Bytes after the segment's last offset count for
        // it.
        long from = Math.min(
                Math.min(found.fromOffset(), nextOffset), source.expected().endOffset() - 1);
        damage = Optional.of(found.between(from, Math.max(found.toOffset(), nextOffset + 1)));
    }

    /** The offset up to which the log is checked. Without progress and without damage, the read has failed. */
    public long nextOffset() {
        return nextOffset;
    }

    /** True if the read has failed only because the process could open no more files. */
    public boolean lackedFiles() {
        return lackedFiles;
    }

    /** True if the records are probably the last few of their log. */
    public boolean isOfTail() {
        return age == Age.TAIL;
    }

    /** True if this read may make {@code later}, of the same log, needless. */
    public boolean mayCover(ColdRead later) {
        return fromOffset <= later.fromOffset
                && maxBytes >= later.maxBytes
                && source.segment().baseOffset() == later.source.segment().baseOffset();
    }

    Source source() {
        return source;
    }

    long fromOffset() {
        return fromOffset;
    }

    /**
     * Readers that start between {@link #fromOffset} and this offset find their records in memory. After a failure or
     * damage, this is {@link #fromOffset}.
     */
    long toOffset() {
        return toOffset;
    }

    int maxBytes() {
        return maxBytes;
    }

    public int readBytes() {
        return readBytes;
    }

    /** The number of bytes before the damage; {@link #maxBytes} if there is none. */
    int goodBytes() {
        return goodBytes;
    }

    /** The damage after the good bytes. */
    public Optional<Damage> damage() {
        return damage;
    }
}
