/**
 * Finds records in a log, by offset or by timestamp. A read returns a range of a file, which any thread may send.
 *
 * <pre>
 *   offset ──► ColdReads ──probably in memory──► LogReader ──► LogSlice ──not just written──► SliceCheck
 *                 └──► ColdRead, on another thread ──┘
 *
 *   timestamp ──► OffsetSearch ──► offset
 * </pre>
 */
package io.ottla.storage.log.read;
