package io.ottla.broker.shard;

/** A shard's inbox is full. The limits on requests in flight should prevent this. */
public final class ShardOverloadedException extends RuntimeException {
    ShardOverloadedException(int shardIndex, int inboxCapacity) {
        super("the inbox of shard " + shardIndex + " is full at " + inboxCapacity + " messages");
    }
}
