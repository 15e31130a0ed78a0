/** Benchmarks of share groups and delayed topics, with Java clients. */
package io.ottla.bench.queues;
