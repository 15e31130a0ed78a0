package io.ottla.broker.data.follow;

import io.ottla.broker.shard.SendBurst;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardMessage;
import java.util.function.Supplier;

/**
 * Passes the answers of leaders to the shard that sent the requests. The network thread that receives an answer also
 * runs the shard, unless another thread is running it. This is faster than waking the shard's own thread.
 *
 * @param bursts returns the {@link SendBurst} of the calling thread. Its {@code end} runs the shard
 */
record AnswersToShard(Shard shard, Supplier<SendBurst> bursts) {
    void tell(ShardMessage answer) {
        SendBurst burst = bursts.get();
        burst.begin();
        try {
            shard.sendEvenIfFull(answer);
        } finally {
            burst.end();
        }
    }
}
