package io.ottla.storage.log.read;

import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.environment.CacheClock;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.log.flush.LogFlusher;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.Damage;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentCheck;
import io.ottla.storage.segment.SegmentPages;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Keeps the log's thread from waiting for the disk. Before this thread reads old records, another thread runs a {@link
 * ColdRead}, which brings the records into memory. Owned by the log's thread.
 */
public final class ColdReads {
    /** A read ahead loads enough records for this many reads of the client. */
    private static final int READS_AHEAD = 8;

    private static final int AHEAD_BYTES_MAX = 8 << 20;

    /** So many reads ahead fit into the page cache together. Larger ones would be evicted before their use. */
    private static final int AHEAD_PER_CACHE = 128;

    private static final int TAIL_BYTES = 1 << 20;

    private final LogState log;
    private final LogFlusher flusher;

    public ColdReads(LogState log, LogFlusher flusher) {
        this.log = log;
        this.flusher = flusher;
    }

    /**
     * Returns the read that another thread must run before the log's thread reads from {@code startOffset} on. Empty
     * when the records are probably in memory, or when there are none.
     *
     * @param maxBytes how much the log's thread will read
     */
    public Optional<ColdRead> before(long startOffset, int maxBytes, ColdRead.Check check) {
        // A reader that allows 0 bytes may still get one batch.
        int wanted = Math.max(1, maxBytes);
        if (!isCold(startOffset, wanted)) {
            return Optional.empty();
        }
        return Optional.of(read(startOffset, wanted, Math.min(wanted, AHEAD_BYTES_MAX), check));
    }

    /**
     * A read ahead: it brings the client's next records into memory before the client asks for them. Empty until the
     * client has nearly reached the end of the last cold read. Each read ahead is returned only once.
     */
    public Optional<ColdRead> ahead(long startOffset, int maxBytes, ColdRead.Check check) {
        int wanted = Math.max(1, maxBytes);
        OptionalLong next = log.cached.next(startOffset, wanted);
        if (next.isEmpty() || !isCold(next.getAsLong(), wanted)) {
            return Optional.empty();
        }
        int reads = log.environment.jobs().shareOf(log.logDir()).isLimited() ? READS_AHEAD / 2 : READS_AHEAD;
        long fitting =
                Math.clamp(log.environment.cacheClock().cachedBytes() / AHEAD_PER_CACHE, wanted, (long) reads * wanted);
        int ahead = (int) Math.min(fitting, AHEAD_BYTES_MAX);
        return Optional.of(read(next.getAsLong(), wanted, ahead, check));
    }

    /** Like {@link #before}, but checks the records even if they are in memory. */
    public Optional<ColdRead> recheck(long startOffset, int maxBytes) {
        return startOffset >= log.localStartOffset() && startOffset < log.logEndOffset()
                ? Optional.of(read(startOffset, Math.max(1, maxBytes), 0, ColdRead.Check.REPLICA))
                : Optional.empty();
    }

    /**
     * Returns the check that a slice must pass before it is sent. Empty for remote records, and for those that were just
     * written, so readers at the log's end pay nothing. An earlier check does not count for a consumer, which may never
     * ask again after a wrong byte.
     *
     * @param startOffset the offset by which the slice was found
     * @param isForFollower true if the reader refuses a damaged batch, and asks again
     */
    public Optional<SliceCheck> beforeSending(long startOffset, LogSlice slice, boolean isForFollower) {
        long steadyMs = log.environment.steadyMs();
        long instant = LogEnvironment.instantAt(steadyMs);
        boolean isTrusted = isForFollower
                ? startOffset >= log.justUsed.writtenSince(LogEnvironment.momentAt(steadyMs))
                        || log.justChecked.has(startOffset, slice.sizeInBytes(), instant)
                : startOffset >= log.justChecked.writtenSince(instant);
        if (isTrusted || startOffset < log.localStartOffset()) {
            return Optional.empty();
        }
        int index = log.segments.floor(slice.segmentBaseOffset());
        long endOffset = log.endOfSegment(index);
        SegmentCheck.Expected expected = new SegmentCheck.Expected(
                endOffset, endOffset, log.epochs.cache().copyFor(slice.segmentBaseOffset(), endOffset));
        return Optional.of(new SliceCheck(log, log.segments.get(index), expected, startOffset, slice));
    }

    /** Returns a read of records in the log, cached or not, that only looks for damage. */
    public ColdRead scrub(long startOffset, int maxBytes) {
        return read(startOffset, maxBytes, 0, ColdRead.Check.SCRUB);
    }

    private ColdRead read(long startOffset, int maxBytes, int aheadBytes, ColdRead.Check check) {
        int index = log.segments.floor(startOffset);
        long endOffset = log.endOfSegment(index);
        List<OffsetRange> known = check == ColdRead.Check.SCRUB ? log.health.lastingDamage() : log.health.damage();
        SegmentCheck.Expected expected = switch (check) {
            case RECORDS -> new SegmentCheck.Expected(endOffset, endOffset, new LeaderEpochCache());
            case REPLICA, SCRUB ->
                new SegmentCheck.Expected(
                        endOffset,
                        Math.min(endOffset, nextDamage(known, startOffset)),
                        log.epochs.cache().copyFor(log.segments.get(index).baseOffset(), endOffset));
        };
        // A read error of the transaction index is noted at the segment's first offset.
        boolean retriesFirstOffset = check == ColdRead.Check.SCRUB
                && startOffset == log.segments.get(index).baseOffset()
                && log.health.readErrors().stream().anyMatch(error -> error.contains(startOffset));
        ColdRead.Source source = new ColdRead.Source(
                log.environment.disk(),
                log.folder,
                log.segments.get(index).facts(),
                expected,
                check,
                retriesFirstOffset,
                rewrites());
        return new ColdRead(source, startOffset, maxBytes, aheadBytes, ageOf(startOffset, index));
    }

    private ColdRead.Age ageOf(long offset, int index) {
        LogSegment segment = log.segments.get(index);
        double bytesPerOffset =
                (double) segment.sizeBytes() / Math.max(1, log.endOfSegment(index) - segment.baseOffset());
        if (index >= log.segments.count() - 2 && (log.logEndOffset() - offset) * bytesPerOffset <= TAIL_BYTES) {
            return ColdRead.Age.TAIL;
        }
        return offset >= log.cached.writtenSince(log.environment.cacheClock().age())
                ? ColdRead.Age.RECENT
                : ColdRead.Age.HISTORY;
    }

    private static long nextDamage(List<OffsetRange> known, long offset) {
        for (OffsetRange range : known) {
            if (range.toOffset() > offset) {
                return Math.max(offset, range.fromOffset());
            }
        }
        return Long.MAX_VALUE;
    }

    /** The known damage that includes {@code offset}. */
    public Optional<OffsetRange> damageAt(long offset) {
        return log.health.isDamaged()
                ? log.health.damage().stream()
                        .filter(range -> range.contains(offset))
                        .findFirst()
                : Optional.empty();
    }

    /** The offsets of {@code damage} that are in the log, and in the segment where it begins. */
    public Optional<OffsetRange> rangeOf(Damage damage) {
        long from = Math.max(damage.fromOffset(), log.localStartOffset());
        long to = Math.min(damage.toOffset(), log.endOfSegment(log.segments.floor(damage.fromOffset())));
        return from < to ? Optional.of(new OffsetRange(from, to)) : Optional.empty();
    }

    /** Makes all records that are in the log now count as not cached. They are checked before their next read. */
    public void distrust() {
        log.cached.forget(log.logEndOffset());
        log.dropLastWrite();
    }

    /** False if the files were compacted or truncated during the read, so that its result no longer applies. */
    public boolean isCurrent(ColdRead read) {
        return read.source().rewrites() == rewrites();
    }

    /** True if the offset is in the log, and its records are unchecked or not in memory. */
    private boolean isCold(long offset, int wanted) {
        if (offset < log.localStartOffset() || offset >= log.logEndOffset()) {
            return false;
        }
        int index = log.segments.floor(offset);
        if (new SegmentPages(log.segments.get(index)).takeFailedRead()) {
            distrust();
        }
        return !log.cached.has(offset, wanted, log.environment.cacheClock().age()) || isEvicted(offset, index, wanted);
    }

    /** Asks the kernel, unless the records were in memory a moment ago. So readers at the log's end never ask. */
    private boolean isEvicted(long offset, int index, int wanted) {
        long moment = LogEnvironment.momentAt(log.environment.steadyMs());
        if (log.justUsed.has(offset, wanted, moment)
                || !log.environment.disk().pages().canTell()) {
            return false;
        }
        try {
            long toOffset = new SegmentPages(log.segments.get(index)).cachedUpTo(offset, wanted, AHEAD_BYTES_MAX);
            if (toOffset > offset) {
                log.justUsed.noteRead(offset, Math.min(toOffset, log.endOfSegment(index)), wanted, moment);
                return false;
            }
        } catch (IOException | CorruptLogException refused) {
            // The read meets the same error, and handles it.
            return false;
        }
        log.cached.noteEvicted(offset);
        return true;
    }

    /**
     * Notes the result of a read that has run.
     *
     * @return how many bytes can be read; fewer than asked for if a batch is damaged
     */
    public int ended(ColdRead read) {
        CacheClock clock = log.environment.cacheClock();
        clock.passed(read.readBytes());
        if (!isCurrent(read)) {
            return read.maxBytes();
        }
        if (read.toOffset() > read.fromOffset()) {
            log.cached.noteRead(read.fromOffset(), read.toOffset(), read.maxBytes(), clock.age());
            long steadyMs = log.environment.steadyMs();
            log.justUsed.noteRead(
                    read.fromOffset(), read.toOffset(), read.maxBytes(), LogEnvironment.momentAt(steadyMs));
            log.justChecked.noteRead(
                    read.fromOffset(), read.toOffset(), read.maxBytes(), LogEnvironment.instantAt(steadyMs));
        }

        return Math.min(read.goodBytes(), read.maxBytes());
    }

    /** The number of changes to the log's files other than appends. */
    public long rewrites() {
        return flusher.truncations() + log.segments.replacements();
    }
}
