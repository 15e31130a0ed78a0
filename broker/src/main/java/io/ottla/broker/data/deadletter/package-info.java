/**
 * Dead letters (KIP-1191): a record in another topic for each record that a share group gives up.
 *
 * <pre>
 *  source's shard                 reading thread              leader of the dead-letter partition
 *  Outbox ── Destination ───────► LetterBatch, Originals ───► LetterSender: another shard, or Produce
 *     ▲                                                          │
 *     └──────────── committed, refused, or try again ────────────┘
 * </pre>
 *
 * <p>A letter is written at least once. It is dropped only if settings forbid it, and the log then says why.
 */
package io.ottla.broker.data.deadletter;
