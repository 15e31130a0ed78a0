/**
 * Produce: appends batches of records to partitions. Each batch is checked on the I/O loop that has received it,
 * without copying its records. Then the thread that owns the partition assigns the offsets. Batches that arrive at the
 * same time are written together.
 */
package io.ottla.broker.api.produce;
