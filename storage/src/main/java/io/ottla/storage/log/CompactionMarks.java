package io.ottla.storage.log;

/**
 * Two offsets that tell if one replica of a compacted log may continue with the records of another.
 *
 * @param removedOffset tombstones and markers may be missing below this offset. From here on, a tombstone is missing
 *     only if a later record has replaced it
 * @param cleanedOffset the log has no record that a tombstone or a marker below this offset deletes or aborts. It lies
 *     beyond the end of an unfinished copy
 */
public record CompactionMarks(long removedOffset, long cleanedOffset) {
    /** The removed offset that a stale or half rebuilt follower tells, since its gaps may have held any record. */
    public static final long UNFIT = Long.MAX_VALUE - 1;

    public boolean isUnfit() {
        return removedOffset == UNFIT;
    }
}
