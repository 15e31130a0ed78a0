/**
 * Measures the broker's cost of an offset commit, for {@code bench/compare}. {@link io.ottla.bench.load.Worker} sends
 * prepared requests at a fixed rate.
 */
package io.ottla.bench.groups;
