package io.ottla.broker.data.share.flight;

/**
 * How far a group that keeps order may go past records that wait for their key.
 *
 * @param recordsMax no more keys are read while so many records wait
 * @param rangesMax the limit for ranges of finished records between unfinished ones. Each is a batch of the stored state
 */
public record Lookahead(int recordsMax, int rangesMax) {
    public static final Lookahead NONE = new Lookahead(0, 0);

    private static final int RECORDS_MAX = 250_000;
    private static final int RANGES_MAX = 20_000;
    private static final int STORED_RANGE_BYTES = 20;

    /** A window may hold twice its size, with a gap after each record. Its oldest offsets finish at any number of ranges. */
    private static final int RANGES_FOR_EACH_LOCK = 5;

    /** @param snapshotBytesMax the size up to which the coordinator can write a whole state */
    public static Lookahead within(int snapshotBytesMax, int recordLocksMax) {
        long ranges = snapshotBytesMax / STORED_RANGE_BYTES - (long) RANGES_FOR_EACH_LOCK * recordLocksMax;
        return new Lookahead(RECORDS_MAX, Math.clamp(ranges, 0, RANGES_MAX));
    }
}
