/**
 * Plans moves of replicas. Pure arithmetic, which knows neither the protocol nor the cluster's image.
 *
 * <pre>
 *   Layout ──► Planner ──► moves ──► MoveQueue
 *                 │ Takers, ReplicaSpread and LeaderSpread change a draft: BrokerDraft, PartitionDraft
 * </pre>
 */
package io.ottla.controller.balance;
