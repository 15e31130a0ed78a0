/**
 * The bin keeps deleted records for a while, and an undelete brings them back.
 *
 * <pre>
 *   a command or the console          each broker
 *   undelete ──────── field ────────► answer ──► shelf ──► the log directories
 *                                        └─────► the coordinators of groups and transactions
 * </pre>
 *
 * <p>Each broker has its own bin, and the cluster's metadata knows nothing of it. An undelete creates a topic as a
 * restore does, closed to producers, with the best copy of each partition as its leader. The topic's keys name the
 * deleted topic, so its brokers adopt their logs from the bin in place of empty ones.
 */
package io.ottla.broker.bin;
