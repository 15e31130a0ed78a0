/**
 * The faults of a soak. A new one is a class that implements {@link io.ottla.bench.soak.fault.Fault}, and a line in {@link
 * io.ottla.bench.soak.fault.FaultKind}. {@link io.ottla.bench.soak.fault.Rounds} draws them from the seed.
 */
package io.ottla.bench.soak.fault;
