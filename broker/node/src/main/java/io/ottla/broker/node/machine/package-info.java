/**
 * The real edges of a node: disk, clocks, chance, threads and sockets. The simulation has its own {@link
 * io.ottla.broker.part.machine.Machine}, so the same code starts, wires and stops a real node and a simulated one.
 */
package io.ottla.broker.node.machine;
