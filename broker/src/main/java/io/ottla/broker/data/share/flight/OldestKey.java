package io.ottla.broker.data.share.flight;

/**
 * The key of the first unfinished record of a share partition.
 *
 * @param records the number of its unfinished records in the window
 */
public record OldestKey(RecordKey key, long offset, int records) {}
