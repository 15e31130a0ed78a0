package io.ottla.broker.data.share.flight;

/**
 * The number of records that a fetch asks for.
 *
 * @param batchSize new records are reported in ranges of at least this size, which end with batches
 * @param isStrict true for the acquire mode {@code record_limit}. The other mode goes on to the end of a batch
 */
public record Demand(int maxRecords, int batchSize, boolean isStrict) {}
