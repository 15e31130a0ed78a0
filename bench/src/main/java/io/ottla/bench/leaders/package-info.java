/** Measures a follower's memory while it catches up with many leaders. {@code bench/many-leaders} runs it. */
package io.ottla.bench.leaders;
