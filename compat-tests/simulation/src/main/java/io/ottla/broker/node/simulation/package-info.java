/**
 * A whole cluster in virtual time, from one seed. Each node is started, wired and stopped by the product's own code,
 * with its broker and its Raft controller. Only the machine below it is simulated.
 *
 * <pre>
 *   ClusterFaults, Accidents ──► SimulatedCluster ◄── ClusterChecks, ClusterClients, Healing
 *                                       │
 *                                 SimulatedHost       a disk and two ports; outlives its processes
 *                                       │
 *                                SimulatedProcess     the node's Machine
 *                                  │          │
 *                        ProcessThreads    SimulatedListener, SimulatedLoop ── SimulatedNetwork
 * </pre>
 *
 * <p>Only one thread runs at any time. {@code -Dottla.trace=true} prints faults, metadata and the nodes' logs.
 */
package io.ottla.broker.node.simulation;
