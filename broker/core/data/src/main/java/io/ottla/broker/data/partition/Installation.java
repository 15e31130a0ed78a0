package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.state.RecoveredLog;
import io.ottla.wire.io.Uuid;
import java.util.List;

/**
 * Hands opened logs to the shard that owns them. The shard looks their partitions up, so that no deletion or change of
 * the leader can overtake this message. A partition that was deleted meanwhile is left out.
 */
public record Installation(PartitionLifecycle lifecycle, ClusterViews views, List<Item> logs) implements ShardMessage {
    public record Item(RecoveredLog log, Uuid topicId, long highWatermark) {}

    @Override
    public void deliver(ShardTurn turn) {
        for (Item item : logs) {
            views.opened(item.log(), item.topicId(), item.highWatermark())
                    .ifPresent(opened -> lifecycle.opened(opened, turn));
        }
    }

    @Override
    public void failed(Throwable cause) {
        logs.forEach(item -> lifecycle.openingFailed(item.log().partition()));
    }
}
