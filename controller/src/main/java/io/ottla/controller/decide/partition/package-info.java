/**
 * The decisions about partitions that exist: their leaders, in-sync replicas, reassignments and data folders. {@link
 * io.ottla.controller.decide.PartitionChange} computes the new state of a partition for each decision.
 *
 * <p>A reassignment must not delete the last intact copy of a record, as when a new replica is damaged or loses power
 * before its flush. So when a reassignment could end by Kafka's rules, the remaining in-sync replicas report their
 * logs. The old replicas are removed once no report tells of damage, and the added replicas have read their whole logs
 * and forced them to disk. If no replica is added, all remaining replicas do that.
 *
 * <ul>
 *   <li>If the leader is to be removed, the remaining replicas flush each record before they report it, since the
 *       leader's fsync no longer protects the record.
 *   <li>The end also waits for a running replica that is out of sync, if writes would stop without it.
 *   <li>A cancellation removes added replicas that are in sync by the same rule. Until then, they are listed as both
 *       adding and removing.
 * </ul>
 */
package io.ottla.controller.decide.partition;
