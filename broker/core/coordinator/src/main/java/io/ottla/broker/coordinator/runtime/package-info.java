/**
 * Runs coordinators. A coordinator is a state machine that takes commands and stores its state in one partition of an
 * internal topic, in Kafka's record formats. It runs on the {@link io.ottla.broker.shard.Shard} that owns this
 * partition.
 *
 * <pre>
 *   command ──decide──► CoordinatorDecision: events ──append──► log ──committed──► reply
 *                                              └────apply────► state
 *   log ──replay──► events ──apply──► state          (loading)
 * </pre>
 *
 * <p>A {@link io.ottla.broker.coordinator.runtime.CoordinatorMachine} reads no clock, does no I/O and has no random
 * numbers of its own. Only {@code apply} changes its state, both live and on replay. The runtime does the rest. It
 * appends the records of many commands at once. It sends the reply to a command when the records of this command and of
 * all earlier ones are committed. It keeps the timers. It also answers clients while a coordinator is loading or has
 * moved away.
 *
 * <p>A machine checks its {@linkplain io.ottla.storage.Invariant invariants} while it decides, and never on replay. So a
 * broken one refuses a single command and changes nothing. The checks judge the step and not the state, since a
 * compacted or damaged log may load a state that no decision has made.
 */
package io.ottla.broker.coordinator.runtime;
