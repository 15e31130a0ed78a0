/**
 * The group coordinator. It stores groups and their committed offsets in {@code __consumer_offsets}. A group has one of
 * four types. It can change between classic and consumer while it has members.
 *
 * <pre>
 *   group      GroupMachine passes requests, timers and events to the packages below
 *     │
 *     ├──► consumer   the coordinator makes the assignment (KIP-848)
 *     ├──► classic    members agree on an assignment themselves (JoinGroup, SyncGroup)
 *     ├──► share      members share partitions, as the workers of a queue (KIP-932)
 *     ├──► streams    the coordinator assigns the tasks of Kafka Streams (KIP-1071)
 *     ├──► offset     committed offsets
 *     ▼
 *   part       the types that GroupMachine exchanges with these packages
 * </pre>
 */
package io.ottla.broker.coordinator.group;
