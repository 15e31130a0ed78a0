/**
 * Dead letters (KIP-1191): a record in another topic for each record that a share group gives up.
 *
 * <pre>
 *  source's shard                 reading thread              leader of the dead-letter partition
 *  Outbox ── Destination ───────► LetterBatch, Originals ───► LetterSender: another shard, or Produce
 *     ▲                                                          │
 *     └──────────── ───── committed, or try again ───────────────┘
 * </pre>
 *
 * <p>A letter is written at least once. It waits while faults or settings are in its way, and the log says why. It is
 * dropped only if its group stops wanting letters.
 */
package io.ottla.broker.data.deadletter;
