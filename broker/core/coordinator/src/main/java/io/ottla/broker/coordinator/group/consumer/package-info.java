/**
 * Consumer groups: the coordinator assigns partitions to the members of a group (KIP-848). {@code GroupMachine}, the
 * state machine of the group coordinator, calls only {@link
 * io.ottla.broker.coordinator.group.consumer.ConsumerGroupPart}.
 *
 * <pre>
 *   consumer   answers requests and timers
 *     ▼
 *   change     decides how members join and leave, and how a group changes its protocol
 *     ▼
 *   state      groups and members; only a GroupEvent changes them
 * </pre>
 *
 * <p>The records of a group hold its whole state: its epoch, the members' subscriptions, the target assignment, and the
 * current assignment of each member. A heartbeat may cause up to three steps. First, the member's subscription changes,
 * and the group's epoch rises. Then a new target is computed for this epoch. Last, the member moves one step closer to
 * the target.
 *
 * <pre>
 *   subscriptions of members ──► group epoch ──► target assignment ──► current assignment of a member
 *   topics of the cluster ───────────┘              (assignor)            (reconciliation)
 * </pre>
 *
 * <p>A member gets a partition only after the former owner has left, or no longer reports the partition. Some members
 * may still use the classic protocol. Each step of their reconciliation is a rebalance (JoinGroup, SyncGroup).
 */
package io.ottla.broker.coordinator.group.consumer;
