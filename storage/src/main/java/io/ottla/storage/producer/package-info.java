/**
 * A partition's knowledge of its producers: idempotence (KIP-98), transactions that are open or have just ended, and
 * the verification of transactional writes (KIP-890).
 *
 * <p>{@link io.ottla.storage.producer.ProducerStateTable} decides if an append is allowed. After the append, the table
 * is updated. Replication and recovery after a crash update the table by the same code. The partition's thread owns the
 * table. A {@link io.ottla.storage.producer.ProducerSnapshot} beside each segment keeps the table over a restart.
 *
 * <p>A snapshot has only the last batch of each producer. If a producer repeats an earlier batch after a restart, the
 * shard looks for that batch in the log.
 *
 * <p>A partition accepts any sequence from an unknown producer. That would reorder records if the producer's earlier
 * batch is still to come, so there are two exceptions:
 *
 * <ul>
 *   <li>The partition has refused an earlier batch with a retriable error in the last two minutes. The later batch then
 *       gets {@code OUT_OF_ORDER_SEQUENCE_NUMBER}, and the client sends both again.
 *   <li>The earlier batch may have gone to a former leader. So for two minutes after an election, an unknown producer
 *       that leaves a gap gets {@code NOT_LEADER_OR_FOLLOWER} once, and retries its oldest batch first. Transactions
 *       are exempt. So is Produce before version 8, since kafkajs can lose records when a part of a request is refused.
 * </ul>
 */
package io.ottla.storage.producer;
