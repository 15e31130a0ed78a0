package io.ottla.broker.mirror.transfer.stock;

import java.util.Optional;

/** Keeps restored records until applications have had time to read them. Pure. */
public final class TimeToRead {
    private static final long MIN_MS = 3_600_000;
    static final long MAX_MS = 86_400_000;

    private TimeToRead() {}

    /**
     * Returns the {@code retention.ms} of a restored topic; empty if it has no limit. The age alone would not do, since the
     * oldest records were about to expire when they were saved.
     *
     * @param ageMs the time since the records were saved
     */
    public static Optional<String> retentionMs(String saved, long ageMs) {
        long savedMs = Long.parseLong(saved.strip());
        long addedMs = Math.max(0, ageMs) + Math.clamp(savedMs, MIN_MS, MAX_MS);
        return savedMs >= 0 && savedMs < Long.MAX_VALUE - addedMs
                ? Optional.of(Long.toString(savedMs + addedMs))
                : Optional.empty();
    }
}
