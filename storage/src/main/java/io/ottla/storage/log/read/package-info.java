/**
 * Finds records in a log, by offset or by timestamp. A read returns a range of a file, which any thread may send.
 *
 * <pre>
 *   offset ──► ColdReads ──probably in memory──► LogReader ──► LogSlice ──not just written──► SliceCheck
 *                 └──► ColdRead, on another thread ──┘
 *
 *   timestamp ──► OffsetSearch ──► offset
 * </pre>
 *
 * <p>Records count as cached if they were used within the last second or two. They count as cold if they have been
 * unused since the start, or while up to half the memory's worth of other records passed. For all other records, the
 * broker asks Linux, and elsewhere assumes that they are cached. A cold read also loads the offset index, and reads up
 * to 8 MiB ahead.
 *
 * <p>A byte may change in the page cache too, and Kafka's consumer never fetches a batch again after a wrong CRC. So a
 * partition with other replicas checks each slice before a consumer gets it, unless the records were written within the
 * last 250 to 500 ms. A follower refuses a damaged batch by itself, so fresh records need no check on their way to a
 * follower.
 */
package io.ottla.storage.log.read;
