package io.ottla.storage.journal;

/**
 * Bytes of a segment that are to be made durable. All bytes before them are durable already.
 *
 * @param segment stays open until the journal has answered
 */
public record JournalEntry(MarkedSegment segment, int position, int length) {
    /** More bytes get an fsync of their own, which then costs less than writing them twice. */
    public static final int BYTES_MAX = 1 << 20;

    long markId() {
        return segment.mark().id();
    }
}
