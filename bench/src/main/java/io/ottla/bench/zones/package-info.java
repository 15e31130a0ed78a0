/** {@code bench/zones}: an operator's work on many real brokers or many partitions, while a producer writes. */
package io.ottla.bench.zones;
