/**
 * Produce: appends batches of records to partitions. Each batch is checked on the I/O loop that has received it,
 * without copying its records. Then the thread that owns the partition assigns the offsets. Batches that arrive at the
 * same time are written together.
 *
 * <p>An I/O loop decompresses up to 256 KiB for a request. Another thread checks a request that exceeds this. That
 * thread also checks a node's first batch of each compression, since it loads the codec's native code.
 */
package io.ottla.broker.api.produce;
