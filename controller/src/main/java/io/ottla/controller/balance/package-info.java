/**
 * Plans moves of replicas. Pure arithmetic, which knows neither the protocol nor the cluster's image.
 *
 * <pre>
 *   Layout ──► Planner ──► moves ──► MoveQueue
 *                 │ changes a draft (BrokerDraft, PartitionDraft) by
 *                 ├─ Takers          racks, drains and added replicas
 *                 ├─ ReplicaSpread   counts and bytes of replicas
 *                 ├─ TrafficSpread   traffic: Handovers, then TrafficSwaps, as a Trial within TrafficLevels
 *                 └─ LeaderSpread    counts of leaders, less their LeaderSurplus
 * </pre>
 */
package io.ottla.controller.balance;
