/**
 * The edges of a node: disk, clocks, chance, threads and sockets. A node reaches them through its {@link
 * io.ottla.broker.part.machine.Machine}. So the same code starts, wires and stops a real node and a simulated one.
 */
package io.ottla.broker.node.machine;
