/**
 * Fetch: sends batches of records from the requested offsets on, as soon as there are enough or the time is up. A
 * response refers to slices of segment files. The network layer sends these slices from the page cache.
 *
 * <p>Up to 64 KiB of records are copied into one buffer instead, and so leave in one packet. With TLS, the broker reads
 * and encrypts the slices piece by piece.
 *
 * <p>A fetch does not wait for a partition that is being read from disk, unless the fetch has no other records. Such
 * records count for {@code fetch.min.bytes} only once they are in memory. {@code ColdLoads} keeps them from starving.
 */
package io.ottla.broker.api.fetch;
