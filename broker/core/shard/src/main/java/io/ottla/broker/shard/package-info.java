/**
 * Shards own the partitions and everything that belongs to them. Each shard has an inbox. Only one thread at a time
 * works for a shard: the shard's own thread, or an I/O loop that has just sent it a message. Other code sends a {@link
 * io.ottla.broker.shard.ShardMessage} to the shard that owns a partition and never touches the partition itself. So
 * nothing that a shard owns needs a lock.
 *
 * <pre>
 *   I/O loops ──┐                    ┌───────────────── one turn ─────────────────┐
 *   other shards├─► inbox (MPSC) ──► │ deliver a burst │ fire due timers │ end of │ ──► replies
 *   background ─┘                    │ of messages     │                 │ burst  │
 *                                    └────────────────────────────────────────────┘
 * </pre>
 *
 * <p>A burst is all messages that one turn delivers. Some work is cheaper when it is done once for many messages, such
 * as writing to a file. {@link io.ottla.broker.shard.ShardTurn#atEndOfBurst} runs this work at the end of the burst.
 * The more load, the longer the bursts and the lower the cost of each message.
 *
 * <p>{@link io.ottla.broker.shard.Shard} has neither thread nor clock. In a broker, {@link
 * io.ottla.broker.shard.ShardThread} calls its method {@code turn}, on the shard's own thread or on an I/O loop. Tests
 * call {@code turn} themselves.
 *
 * <p>An I/O loop that takes a turn saves a thread switch, but its other connections wait for the shard's writes. So no
 * I/O loop takes the turns of a shard with a slow log directory. A disk that hangs without warning can still hold up a
 * loop. A burst ends after 10 ms, so that its writes never wait for a stream of costly messages.
 */
package io.ottla.broker.shard;
