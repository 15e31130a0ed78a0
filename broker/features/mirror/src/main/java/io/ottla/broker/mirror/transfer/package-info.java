/**
 * The steps that carry topics and groups to another cluster. Each feature keeps its source, its policy and its records.
 *
 * <pre>
 *   a live cluster ── SourceReader, GroupReader ─┐
 *   a backup's point ────────────────────────────┼─► CarriedTopic, offsets ─► TargetWriter
 *   a tiered bucket ─────────────────────────────┘
 * </pre>
 *
 * <p>A step makes one attempt, and neither sleeps nor prints. It throws a {@code LastingException} for a refusal. After
 * any other {@code IOException}, a command repeats it with its {@code Patience}, and a mirror in its next round.
 *
 * <p>A default of the source counts once two of its brokers agree on it, so that one broker's mistake deletes no
 * records. Until then, the mirror's present value or that of the last point stays. Without such a value, retention is
 * turned off, and a backup also turns compaction off.
 *
 * <p>A source may leave stopped groups out of its list. That is suspected if the list has no group in the state
 * {@code Empty}, and one of these signs holds:
 *
 * <ul>
 *   <li>An unlisted group has offsets.
 *   <li>A broker's host name contains {@code .servicebus.}, as at Azure Event Hubs.
 *   <li>The source shows no {@code __consumer_offsets}, and lacks DescribeAcls.
 * </ul>
 */
package io.ottla.broker.mirror.transfer;
