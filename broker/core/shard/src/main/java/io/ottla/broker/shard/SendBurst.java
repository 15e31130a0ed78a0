package io.ottla.broker.shard;

import java.util.ArrayList;
import java.util.List;

/**
 * Lets a thread that sends messages to shards run these shards itself. This is faster than waking the shards' own
 * threads. Each thread has its own {@code SendBurst}, from {@link Shards#burst}.
 *
 * <p>The thread calls {@link #begin}, sends the messages, and calls {@link #end}, which runs the shards. If another
 * thread is running a shard already, {@code end} leaves the shard's new messages to that thread.
 *
 * <p>Calls may be nested. Only the outermost {@code end} runs shards.
 */
public final class SendBurst {
    private final List<ShardThread> sentTo = new ArrayList<>(4);
    private int depth;

    SendBurst() {}

    public void begin() {
        depth++;
    }

    public void end() {
        if (depth == 1) {
            // A visited shard may send messages to further shards. The loop visits them too.
            while (!sentTo.isEmpty()) {
                sentTo.removeLast().visit();
            }
        }
        depth--;
    }

    boolean isUnderWay() {
        return depth > 0;
    }

    void add(ShardThread shard) {
        if (!sentTo.contains(shard)) {
            sentTo.add(shard);
        }
    }
}
