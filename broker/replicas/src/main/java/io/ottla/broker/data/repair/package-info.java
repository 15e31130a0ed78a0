/**
 * Takes a replica out of the way while it cannot work, and copies a damaged or stale log again.
 *
 * <p>A replica <em>steps aside</em> by telling the controller that it lies in the folder {@code LOST} (KIP-858). Any
 * controller, also Kafka's, then takes it out of the in-sync replicas and moves the lead. It returns by naming its
 * real folder. Its log stays open meanwhile, so retention and deletions go on.
 *
 * <pre>
 *   damage, gaps, no room, metadata   ──► ShardRepairs ──► TroubledReplica ──Situation──► Absence
 *                                              │                  │        ◄────Stage────
 *                                              ▼                  ▼
 *                                  Repairs: metrics, console    RepairTools: fetches, reports, the cut
 * </pre>
 *
 * <p>The stage of a replica is not stored. A start reports each working log in its real folder, and finds the damage,
 * the gap or the cut files again.
 */
package io.ottla.broker.data.repair;
