/**
 * The applications of a soak, on Kafka's own clients. A new one is a class that implements {@link
 * io.ottla.bench.soak.load.Workload}, and a line in {@link io.ottla.bench.soak.load.Workloads}.
 *
 * <p>The writers whose records time out have one request in flight. With more, the batches behind a batch that times
 * out can be duplicated. The mirror runs on a fourth node, which has no faults and is never promoted.
 */
package io.ottla.bench.soak.load;
