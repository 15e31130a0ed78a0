/**
 * The types that {@code GroupMachine}, the state machine of a group coordinator, exchanges with its parts. Each part has
 * the groups of one type.
 *
 * <pre>
 *   GroupCommand ──► GroupMachine ──► GroupPart    decides, and returns events
 *   GroupEvent   ──► GroupMachine ──► GroupPart    changes its groups
 * </pre>
 *
 * <p>Any thread may create commands. The machine and its parts run only on the shard that owns their partition.
 */
package io.ottla.broker.coordinator.group.part;
