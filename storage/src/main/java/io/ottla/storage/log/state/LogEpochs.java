package io.ottla.storage.log.state;

import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.OffsetRange;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The leader epochs of one log. They are written to {@code leader-epoch-checkpoint} when records are flushed, not when
 * an epoch begins. So a restart may forget the epoch of a leader that appended nothing. This does no harm: the next
 * leader has a new epoch, so no records will ever have the forgotten one. Owned by the log's thread.
 */
public final class LogEpochs {
    private final LeaderEpochCache cache;
    private boolean fileOutdated;

    LogEpochs(LeaderEpochCache cache, boolean fileOutdated) {
        this.cache = cache;
        this.fileOutdated = fileOutdated;
    }

    public LeaderEpochCache cache() {
        return cache;
    }

    /** Notes that the leader of {@code epoch} appends from {@code startOffset} on. */
    public void assign(int epoch, long startOffset) {
        fileOutdated |= cache.assign(epoch, startOffset);
    }

    /** The epoch of the newest leader; empty when the log never had one. */
    public OptionalInt latest() {
        return cache.latestEpoch();
    }

    /** The epoch of the leader that appended the record at {@code offset}; empty when that is not known. */
    public OptionalInt at(long offset) {
        return cache.epochForOffset(offset);
    }

    /** All epochs, oldest first. The last one may have no records. */
    public List<EpochEntry> entries() {
        return cache.entries();
    }

    public EpochEndOffset endOf(int epoch, long logEndOffset) {
        return cache.endOffsetFor(epoch, logEndOffset);
    }

    /** Forgets the epochs that ended at {@code logStartOffset} or before. */
    public void startAt(long logStartOffset) {
        fileOutdated |= cache.truncateFromStart(logStartOffset);
    }

    /** Forgets the epochs that began at {@code logEndOffset} or later. */
    public void endAt(long logEndOffset) {
        fileOutdated |= cache.truncateFromEnd(logEndOffset);
    }

    /** Adds those of {@code earlier} that begin before all known epochs. */
    public void prepend(List<EpochEntry> earlier) {
        List<EpochEntry> known = cache.entries();
        clear();
        earlier.stream()
                .filter(entry -> known.isEmpty()
                        || entry.startOffset() < known.getFirst().startOffset())
                .forEach(entry -> cache.assign(entry.epoch(), entry.startOffset()));
        known.forEach(entry -> cache.assign(entry.epoch(), entry.startOffset()));
    }

    /** Gives a range the epoch that its batches have, and drops the entries that contradict it. */
    public void correct(OffsetRange range, int epoch) {
        List<EpochEntry> known = cache.entries();
        int epochAfter = at(range.toOffset()).orElse(epoch);
        clear();
        known.stream()
                .filter(entry -> entry.startOffset() < range.fromOffset())
                .forEach(entry -> cache.assign(entry.epoch(), entry.startOffset()));
        cache.assign(epoch, range.fromOffset());
        cache.assign(Math.max(epoch, epochAfter), range.toOffset());
        known.stream()
                .filter(entry -> entry.startOffset() > range.toOffset() && entry.epoch() > epoch)
                .forEach(entry -> cache.assign(entry.epoch(), entry.startOffset()));
    }

    public void clear() {
        cache.clear();
        fileOutdated = true;
    }

    /**
     * The new content of the file; empty when the file is up to date. The caller writes the file. If it postpones
     * this, it calls {@link #noteUnwritten}.
     */
    public Optional<List<EpochEntry>> takeUnwritten() {
        Optional<List<EpochEntry>> unwritten = fileOutdated ? Optional.of(cache.entries()) : Optional.empty();
        fileOutdated = false;
        return unwritten;
    }

    public void noteUnwritten() {
        fileOutdated = true;
    }
}
