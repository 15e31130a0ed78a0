package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import java.util.List;

/** Hands opened logs to the shard that owns them. */
public record Installation(PartitionTable table, List<OpenedLog> logs) implements ShardMessage {
    @Override
    public void deliver(ShardTurn turn) {
        for (OpenedLog opened : logs) {
            table.lifecycle().opened(opened, turn);
        }
    }

    @Override
    public void failed(Throwable cause) {
        logs.forEach(opened -> table.openingFailed(opened.log().partition()));
    }
}
