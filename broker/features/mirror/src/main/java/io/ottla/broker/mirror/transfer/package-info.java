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
 */
package io.ottla.broker.mirror.transfer;
