/**
 * Copies all of a source but its records: topics, partitions, settings, the offsets of groups, and ACLs. The active
 * broker with the lowest id does this in rounds, as a client of both clusters. Each step can be repeated, so two brokers
 * may do it at once for a moment. Start with {@link io.ottla.broker.mirror.keep.Keeper}.
 *
 * <p>Some rounds also take stock. Each step adds what it could not copy to the round's {@code Findings}. {@code LeftTopics},
 * {@code LeftAccess} and {@code HiddenNames} look for what no step has tried to copy.
 *
 * <p>{@code Reversals} makes mirrors of topics that the source once copied from here, by {@code ForkSearch} and {@code GroupRewind}.
 */
package io.ottla.broker.mirror.keep;
