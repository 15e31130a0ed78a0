package io.ottla.broker.tier.read;

/**
 * The reads of remote records since the broker's start.
 *
 * @param downloadedBytes of batches, without indexes
 * @param cacheBytes the present size of the cached pieces, and of those on their way
 */
public record ReadCounts(long downloadedBytes, long failures, long cacheBytes) {}
