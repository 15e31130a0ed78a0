/**
 * The applications of a soak, on Kafka's own clients. A new one is a class that implements {@link
 * io.ottla.bench.soak.load.Workload}, and a line in {@link io.ottla.bench.soak.load.Workloads}.
 */
package io.ottla.bench.soak.load;
