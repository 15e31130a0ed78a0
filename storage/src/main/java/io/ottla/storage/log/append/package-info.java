/**
 * Appends batches to a log, in two steps. {@code stage} checks a batch and sets its offsets, in memory. {@code write}
 * writes all staged batches to the file at once. Only then can they be read.
 *
 * <pre>
 *   batch ──► LogAppender ──staged──► LogWriter ──► the active segment
 *             offsets, producers         └── BackgroundWrites: by another thread, on a slow disk
 * </pre>
 */
package io.ottla.storage.log.append;
