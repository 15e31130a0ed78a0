/**
 * What one record costs on its whole way: from a producer to the leader, to two followers, and to two groups. The nodes
 * share a process with their clients, so the JVM can count CPU time and allocated bytes for each thread. The counts
 * resolve changes of a few percent, even on a busy machine where the CPU time does not.
 */
package io.ottla.bench.way;
