/**
 * The faults of a soak. A new one is a class that implements {@link io.ottla.bench.soak.fault.Fault}, and a line in {@link
 * io.ottla.bench.soak.fault.FaultKind}. {@link io.ottla.bench.soak.fault.Rounds} draws them from the seed.
 *
 * <p>A round has one fault. In a third of the rounds, a kill, pause or cut strikes another node meanwhile. The next
 * round waits until the cluster is healthy and each application has gone on. Records are destroyed only while all
 * partitions have three intact replicas, so some disk still has each record.
 */
package io.ottla.bench.soak.fault;
