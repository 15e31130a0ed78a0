/**
 * Streams groups (KIP-1071). Their members are the threads of a Kafka Streams application. The coordinator knows the
 * application's topology, creates its internal topics, and assigns its tasks.
 *
 * <pre>
 *   heartbeat ─► HeartbeatRules   Is the request well-formed?
 *                Admission        Which member sends it?
 *                TopicPlanner     Which tasks and internal topics follow from the topology?
 *                MemberUpdate     A change of members, topics or settings raises the group's epoch.
 *                StickyAssignor   A new epoch gets a new target for each member.
 *                Reconciliation   The member takes one step towards its target.
 * </pre>
 *
 * <p>The classes of this package decide, and change nothing. The package {@code state} applies their events.
 */
package io.ottla.broker.coordinator.group.streams;
