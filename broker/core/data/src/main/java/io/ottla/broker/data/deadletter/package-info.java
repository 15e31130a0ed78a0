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
 *
 * <p>A letter goes to the partition with its source's number, modulo the partition count of the dead-letter topic. A
 * new leader writes the open letters at the group's next fetch, so resetting or deleting the group before that discards
 * them. If a client has created the topic first, the broker adds the settings that the topic lacks. Letters are not
 * compressed, so the topic's {@code max.message.bytes} is nearly {@code socket.request.max.bytes}.
 */
package io.ottla.broker.data.deadletter;
