package io.ottla.storage.log.state;

import io.ottla.storage.disk.PageCache;
import io.ottla.storage.log.environment.CacheClock;
import io.ottla.storage.log.environment.LastWrites;
import io.ottla.storage.log.environment.LogEnvironment;
import io.ottla.storage.segment.LogSegment;
import java.util.OptionalLong;

/**
 * Tells which records of a log a reader can get without waiting for the disk. The records themselves are in the
 * kernel's page cache. Each write and each read from the disk counts for three estimates, which expire at different
 * speeds. Belongs to the log's thread.
 *
 * <pre>
 *   estimate     expires                             while it holds
 *   cached       when a cache full of bytes passes   the log's thread may read the records itself
 *   justUsed     within PageCache.TRUSTED_MS         the kernel is not asked whether it has evicted them
 *   justChecked  within UNCHECKED_MS_MAX             they are sent without another check of their CRC
 * </pre>
 *
 * <p>While a reader follows the log's end, the last write is also kept as a copy in {@link LastWrites}.
 */
public final class ReadCache {
    /** Consumers get records without another check for up to this long after their write. */
    private static final long UNCHECKED_MS_MAX = 500;

    private final LogEnvironment environment;
    private final CachedOffsets cached;
    private final CachedOffsets justUsed;
    private final CachedOffsets justChecked;

    /** True if a reader has got records since the last write. That reader probably follows the log's end. */
    private boolean hasReader;

    /** Null unless the last write was copied for readers. */
    private LastWrites.Write lastWrite;

    /** None of the records that a log has when it is opened count as cached. */
    ReadCache(LogEnvironment environment, long logEndOffset) {
        long steadyMs = environment.steadyMs();
        this.environment = environment;
        this.cached = new CachedOffsets(logEndOffset, cacheAge());
        this.justUsed = new CachedOffsets(logEndOffset, useAge(steadyMs));
        this.justChecked = new CachedOffsets(logEndOffset, checkAge(steadyMs));
    }

    // Writes and reads.

    /** Notes that the records from {@code fromOffset} to the log's end were just written, and take {@code bytes}. */
    public void noteWritten(long fromOffset, int bytes) {
        CacheClock clock = environment.cacheClock();
        clock.passed(bytes);
        cached.noteWritten(fromOffset, clock.age());
        long steadyMs = environment.steadyMs();
        justUsed.noteWritten(fromOffset, useAge(steadyMs));
        justChecked.noteWritten(fromOffset, checkAge(steadyMs));
        hasReader = false;
    }

    /** Notes that a read from the disk has taken room in the page cache, at the cost of the older records of all logs. */
    public void noteDiskRead(long bytes) {
        environment.cacheClock().passed(bytes);
    }

    /** Notes that the records between the two offsets, and {@code bytes} after them, were just read and checked. */
    public void noteLoaded(long fromOffset, long toOffset, int bytes) {
        cached.noteRead(fromOffset, toOffset, bytes, cacheAge());
        long steadyMs = environment.steadyMs();
        justUsed.noteRead(fromOffset, toOffset, bytes, useAge(steadyMs));
        justChecked.noteRead(fromOffset, toOffset, bytes, checkAge(steadyMs));
    }

    /** Lets no record that is in the log now count as cached. */
    public void forget(long logEndOffset) {
        cached.forget(logEndOffset);
        dropCopy();
    }

    // The records in the page cache.

    /** True if {@code bytes} from {@code offset} on were written or read so recently that they are probably cached. */
    public boolean isCached(long offset, int bytes) {
        return cached.has(offset, bytes, cacheAge());
    }

    /** True if the record at {@code offset} is probably still cached from its write. */
    public boolean isCachedSinceWrite(long offset) {
        return offset >= cached.writtenSince(cacheAge());
    }

    /** The offset from which to read ahead for a reader at {@code offset}. Each such offset is returned only once. */
    public OptionalLong takeReadAheadOffset(long offset, int bytes) {
        return cached.next(offset, bytes);
    }

    /** The bytes that the page cache holds for all logs of this thread. */
    public long capacityBytes() {
        return environment.cacheClock().cachedBytes();
    }

    /** True if the records were in memory a moment ago, so that the kernel need not be asked. */
    public boolean wasJustUsed(long offset, int bytes) {
        return justUsed.has(offset, bytes, useAge(environment.steadyMs()));
    }

    /** Notes the kernel's word that it has the records between the two offsets, and {@code bytes} after them. */
    public void noteResident(long fromOffset, long toOffset, int bytes) {
        justUsed.noteRead(fromOffset, toOffset, bytes, useAge(environment.steadyMs()));
    }

    /** Notes the kernel's word that it lacks the record at {@code offset}. */
    public void noteEvicted(long offset) {
        cached.noteEvicted(offset);
    }

    // The records that need no check.

    /** True if the records were just written. An earlier check does not count, since a consumer may never ask again. */
    public boolean isTrustedForConsumer(long offset) {
        return offset >= justChecked.writtenSince(checkAge(environment.steadyMs()));
    }

    /** True if the records were recently written, or just checked. A follower refuses a damaged batch, and asks again. */
    public boolean isTrustedForFollower(long offset, int bytes) {
        long steadyMs = environment.steadyMs();
        return offset >= justUsed.writtenSince(useAge(steadyMs)) || justChecked.has(offset, bytes, checkAge(steadyMs));
    }

    // The copy of the last write.

    /** Notes that a reader has got records, so that the next write is copied. */
    public void noteReader() {
        hasReader = true;
    }

    /** True if a write of this size is worth a copy. Ask before {@link #noteWritten}. */
    public boolean wantsCopy(int bytes) {
        return hasReader && bytes <= LastWrites.WRITE_BYTES_MAX;
    }

    public void keepCopy(LogSegment segment, LastWrites.Copy copy) {
        lastWrite = environment.lastWrites().keep(segment, copy);
    }

    /** Must precede each write, since the copy may have bytes that a truncation has removed. */
    public void dropCopy() {
        lastWrite = null;
    }

    /** The copy of the last write if it has the whole range of the segment, or else null. */
    public LastWrites.Copy copyOf(LogSegment segment, int position, int bytes) {
        return environment.lastWrites().covering(lastWrite, segment, position, bytes);
    }

    // The ages of the estimates. An estimate holds in the age of its write or read, and in the next age.

    private long cacheAge() {
        return environment.cacheClock().age();
    }

    private static long useAge(long steadyMs) {
        return steadyMs / (PageCache.TRUSTED_MS / 2);
    }

    private static long checkAge(long steadyMs) {
        return steadyMs / (UNCHECKED_MS_MAX / 2);
    }
}
