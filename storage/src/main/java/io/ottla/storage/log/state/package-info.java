/**
 * The parts of one open log, which {@code LogState} lists. For example, {@code LogOffsets} keeps the offsets in order,
 * {@code Unflushed} collects the work of the next flush, and {@code ReadCache} tells which records are in memory. Disk
 * operations on the parts run under {@code LogGuard}, which reacts to errors. Only the log's own packages use {@code
 * LogState} and {@code LogGuard}.
 */
package io.ottla.storage.log.state;
