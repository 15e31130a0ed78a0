package io.ottla.broker.shard;

/**
 * Fills the inbox of a shard with messages that do nothing. For tests whose own thread runs the shard. If another
 * thread ran the shard, the inbox would not stay full.
 */
public final class FullInbox {
    private FullInbox() {}

    public static void fill(Shard shard) {
        try {
            while (true) {
                shard.send(turn -> {});
            }
        } catch (ShardOverloadedException full) {
            // No further message fits.
        }
    }
}
