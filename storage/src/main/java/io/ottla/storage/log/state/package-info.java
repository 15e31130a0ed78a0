/**
 * What the parts of one log share: its segments, offsets, producers and leader epochs, in {@code LogState}. Their
 * disk operations run under {@code LogGuard}, which reacts to errors. Only the log's own packages use these two.
 *
 * <pre>
 *   logStartOffset ... highWatermark ... logEndOffset ... (staged)
 *          recoveryPoint is at most logEndOffset; records below recoveryPoint are flushed to disk
 * </pre>
 */
package io.ottla.storage.log.state;
