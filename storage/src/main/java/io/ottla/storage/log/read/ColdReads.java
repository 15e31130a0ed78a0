package io.ottla.storage.log.read;

import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.state.LogEpochs;
import io.ottla.storage.log.state.LogFolder;
import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.ReadCache;
import io.ottla.storage.log.state.Segments;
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

    private final LogFolder folder;
    private final Segments segments;
    private final LogOffsets offsets;
    private final LogEpochs epochs;
    private final LogHealth health;
    private final ReadCache readCache;

    public ColdReads(
            LogFolder folder,
            Segments segments,
            LogOffsets offsets,
            LogEpochs epochs,
            LogHealth health,
            ReadCache readCache) {
        this.folder = folder;
        this.segments = segments;
        this.offsets = offsets;
        this.epochs = epochs;
        this.health = health;
        this.readCache = readCache;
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
        OptionalLong next = readCache.takeReadAheadOffset(startOffset, wanted);
        if (next.isEmpty() || !isCold(next.getAsLong(), wanted)) {
            return Optional.empty();
        }
        int reads = folder.share().isLimited() ? READS_AHEAD / 2 : READS_AHEAD;
        long fitting = Math.clamp(readCache.capacityBytes() / AHEAD_PER_CACHE, wanted, (long) reads * wanted);
        int ahead = (int) Math.min(fitting, AHEAD_BYTES_MAX);
        return Optional.of(read(next.getAsLong(), wanted, ahead, check));
    }

    /** Like {@link #before}, but checks the records even if they are in memory. */
    public Optional<ColdRead> recheck(long startOffset, int maxBytes) {
        return startOffset >= offsets.localStartOffset() && startOffset < offsets.logEndOffset()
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
        boolean isTrusted = isForFollower
                ? readCache.isTrustedForFollower(startOffset, slice.sizeInBytes())
                : readCache.isTrustedForConsumer(startOffset);
        if (isTrusted || startOffset < offsets.localStartOffset()) {
            return Optional.empty();
        }
        int index = segments.floor(slice.segmentBaseOffset());
        long endOffset = offsets.endOfSegment(index);
        SegmentCheck.Expected expected = new SegmentCheck.Expected(
                endOffset, endOffset, epochs.cache().copyFor(slice.segmentBaseOffset(), endOffset));
        return Optional.of(new SliceCheck(folder, segments.get(index), expected, startOffset, slice));
    }

    /** Returns a read of records in the log, cached or not, that only looks for damage. */
    public ColdRead scrub(long startOffset, int maxBytes) {
        return read(startOffset, maxBytes, 0, ColdRead.Check.SCRUB);
    }

    private ColdRead read(long startOffset, int maxBytes, int aheadBytes, ColdRead.Check check) {
        int index = segments.floor(startOffset);
        long endOffset = offsets.endOfSegment(index);
        List<OffsetRange> known = check == ColdRead.Check.SCRUB ? health.lastingDamage() : health.damage();
        SegmentCheck.Expected expected = switch (check) {
            case RECORDS -> new SegmentCheck.Expected(endOffset, endOffset, new LeaderEpochCache());
            case REPLICA, SCRUB ->
                new SegmentCheck.Expected(
                        endOffset,
                        Math.min(endOffset, nextDamage(known, startOffset)),
                        epochs.cache().copyFor(segments.get(index).baseOffset(), endOffset));
        };
        // A read error of the transaction index is noted at the segment's first offset.
        boolean retriesFirstOffset = check == ColdRead.Check.SCRUB
                && startOffset == segments.get(index).baseOffset()
                && health.readErrors().stream().anyMatch(error -> error.contains(startOffset));
        ColdRead.Source source = new ColdRead.Source(
                folder.disk(),
                folder.path(),
                segments.get(index).facts(),
                expected,
                check,
                retriesFirstOffset,
                rewrites());
        return new ColdRead(source, startOffset, maxBytes, aheadBytes, ageOf(startOffset, index));
    }

    private ColdRead.Age ageOf(long offset, int index) {
        LogSegment segment = segments.get(index);
        double bytesPerOffset =
                (double) segment.sizeBytes() / Math.max(1, offsets.endOfSegment(index) - segment.baseOffset());
        if (index >= segments.count() - 2 && (offsets.logEndOffset() - offset) * bytesPerOffset <= TAIL_BYTES) {
            return ColdRead.Age.TAIL;
        }
        return readCache.isCachedSinceWrite(offset) ? ColdRead.Age.RECENT : ColdRead.Age.HISTORY;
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
        return health.isDamaged()
                ? health.damage().stream()
                        .filter(range -> range.contains(offset))
                        .findFirst()
                : Optional.empty();
    }

    /** The offsets of {@code damage} that are in the log, and in the segment where it begins. */
    public Optional<OffsetRange> rangeOf(Damage damage) {
        long from = Math.max(damage.fromOffset(), offsets.localStartOffset());
        long to = Math.min(damage.toOffset(), offsets.endOfSegment(segments.floor(damage.fromOffset())));
        return from < to ? Optional.of(new OffsetRange(from, to)) : Optional.empty();
    }

    /** Makes all records that are in the log now count as not cached. They are checked before their next read. */
    public void distrust() {
        readCache.forget(offsets.logEndOffset());
    }

    /** False if the files were compacted or truncated during the read, so that its result no longer applies. */
    public boolean isCurrent(ColdRead read) {
        return read.source().rewrites() == rewrites();
    }

    /** True if the offset is in the log, and its records are unchecked or not in memory. */
    private boolean isCold(long offset, int wanted) {
        if (offset < offsets.localStartOffset() || offset >= offsets.logEndOffset()) {
            return false;
        }
        int index = segments.floor(offset);
        if (new SegmentPages(segments.get(index)).takeFailedRead()) {
            distrust();
        }
        return !readCache.isCached(offset, wanted) || isEvicted(offset, index, wanted);
    }

    /** Asks the kernel, unless the records were in memory a moment ago. So readers at the log's end never ask. */
    private boolean isEvicted(long offset, int index, int wanted) {
        if (readCache.wasJustUsed(offset, wanted) || !folder.disk().pages().canTell()) {
            return false;
        }
        try {
            long toOffset = new SegmentPages(segments.get(index)).cachedUpTo(offset, wanted, AHEAD_BYTES_MAX);
            if (toOffset > offset) {
                readCache.noteResident(offset, Math.min(toOffset, offsets.endOfSegment(index)), wanted);
                return false;
            }
        } catch (IOException | CorruptLogException refused) {
            // The read meets the same error, and handles it.
            return false;
        }
        readCache.noteEvicted(offset);
        return true;
    }

    /**
     * Notes the result of a read that has run.
     *
     * @return how many bytes can be read; fewer than asked for if a batch is damaged
     */
    public int ended(ColdRead read) {
        readCache.noteDiskRead(read.readBytes());
        if (!isCurrent(read)) {
            return read.maxBytes();
        }
        if (read.toOffset() > read.fromOffset()) {
            readCache.noteLoaded(read.fromOffset(), read.toOffset(), read.maxBytes());
        }
        return Math.min(read.goodBytes(), read.maxBytes());
    }

    /** The number of changes to the log's files other than appends. */
    public long rewrites() {
        return offsets.truncations() + segments.replacements();
    }
}
