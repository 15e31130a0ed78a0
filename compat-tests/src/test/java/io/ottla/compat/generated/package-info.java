/**
 * Sends generated sequences of requests to Kafka and to Ottla, and compares the responses and the effects.
 *
 * <pre>
 *   Story ─────────┐  ordinary requests of one subject
 *   FieldSpec ─────┤  Kafka's specs of the messages
 *   ConfigKeys ────┼──► Generator ──► Sequence ──► Comparison ──┬──► Run in Kafka's Cluster ──► ResponseLines ──┐
 *   OddValues ─────┤                     ▲                      └──► Run in Ottla's Cluster ──► ResponseLines ──┤
 *   a seed ────────┘                     └────────── Reduction ◄── Difference ◄── not in meant.txt ◄────────────┘
 * </pre>
 *
 * <p>A sequence ends with its story's effects: requests that describe the state, and that try what a client may now do.
 * After each step, {@code Settling} waits for the work that follows a response. After each sequence, {@code Housekeeping}
 * empties the clusters. Both clusters run in each {@code Layout}.
 *
 * <p>A failure prints the shortest sequence of each kind of difference. Repair Ottla, and keep that sequence in {@code
 * generated/sequences}. If Kafka is wrong or Ottla is safer, add a row to {@code differential/meant.txt} instead.
 */
package io.ottla.compat.generated;
