/**
 * The state of classic groups: members, generation and the progress of a rebalance, with the events that change them.
 * {@link io.ottla.broker.coordinator.group.classic.state.ClassicGroups} holds the current state of all groups of one
 * coordinator. All other classes are immutable. Each event makes a new group object.
 *
 * <p>The log stores a group in Kafka's {@code GroupMetadata} record. It is written when a generation becomes stable,
 * when a group is created or becomes empty, and when a static member gets a new id. It does not contain pending
 * requests or the unused protocols of members. When the coordinator moves to another broker, the members of a stable
 * group go on. The members of a group in a rebalance must repeat their requests.
 */
package io.ottla.broker.coordinator.group.classic.state;
