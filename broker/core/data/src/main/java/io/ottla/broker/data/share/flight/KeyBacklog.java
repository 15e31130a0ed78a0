package io.ottla.broker.data.share.flight;

/**
 * The unfinished records of one key, as far as the leader has read.
 *
 * @param offset that of the first
 */
public record KeyBacklog(RecordKey key, long offset, int records) {}
