/**
 * Removes records from a log, at its start or at its end. {@code LogTruncation} removes them from the files.
 *
 * <pre>
 *   LogCuts ─────────────► LogCutter ─────────────► LogTruncation ◄── LogRetention
 *   keeps the records in   tells the appender, the                    chooses the
 *   cut files              reader and the compactor                   oldest segments
 * </pre>
 */
package io.ottla.storage.log.cut;
