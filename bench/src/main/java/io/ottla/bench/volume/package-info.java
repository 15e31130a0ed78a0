/**
 * Measures what absences, repairs, starts and retention cost on an aged cluster. Each {@code Case} takes healthy {@code
 * AgedNodes}, does harm to node 1, and adds its figures to a {@code Report}.
 *
 * <p>A {@code SparseRun} measures one {@code SparseNode} instead, whose terabyte of logs needs a few gigabytes of disk.
 */
package io.ottla.bench.volume;
