package io.ottla.broker.shard;

/**
 * A task for a shard. Messages of one sender are delivered in the order in which they were sent. Each is delivered
 * once, on the thread that holds the shard.
 */
@FunctionalInterface
public interface ShardMessage {
    /** Does the task. Must neither wait nor read from the disk. Data in the page cache can be read. */
    void deliver(ShardTurn turn);

    /**
     * Called when {@link #deliver} has thrown, or the shard has stopped before delivering the message. A client that
     * waits for an answer must get it here. The exception has been logged.
     */
    default void failed(Throwable cause) {}
}
