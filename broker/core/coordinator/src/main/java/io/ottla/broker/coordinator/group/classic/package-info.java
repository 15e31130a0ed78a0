/**
 * The classic protocol of consumer groups. Members join. The coordinator makes one member the leader, and chooses an
 * assignment strategy that all members support. The leader sends the assignment for all members with its SyncGroup
 * request. For any change, all members join again.
 *
 * <pre>
 *   request, timer ──decider──► GroupDraft: events, answers, timers ──► CoordinatorDecision
 *                                   │ each event
 *                                   ▼
 *                               ClassicGroup ──after(event)──► ClassicGroup     (immutable)
 * </pre>
 *
 * <p>A decider is a class for one kind of request or timer, such as {@code JoinGroup}. It often takes several steps.
 * For example, a member leaves, a rebalance starts, and the group gets a new leader. Each step changes a draft of the
 * group. The next step reads this draft.
 *
 * <p>{@link io.ottla.broker.coordinator.group.classic.ClassicPart} is the way in. Only the coordinator's
 * {@code GroupMachine} calls it, on one thread at a time. The deciders have no state. The code of the newer consumer
 * protocol calls {@code GroupConversion} when a group changes from one protocol to the other.
 */
package io.ottla.broker.coordinator.group.classic;
