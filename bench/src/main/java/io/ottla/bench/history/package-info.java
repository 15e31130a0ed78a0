/**
 * The work on old records that {@code bench/compare} runs beside fresh ones. {@link io.ottla.bench.history.OldTopics}
 * writes the records into the folders of three nodes, and each {@link io.ottla.bench.history.Chore} works on one topic.
 */
package io.ottla.bench.history;
