package io.ottla.broker.api.log;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.ProgressWaits;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.util.List;

/**
 * Answers a DeleteRecords request for one partition, once all live replicas have deleted the records. A follower has
 * deleted them when its log starts at the requested offset or later. Answers with an error if this broker stops leading
 * the partition, or when the time is over. Owned by the partition's shard.
 */
final class FollowersStarts implements ProgressWaits.Waiter {
    private final PartitionTable table;
    private final ProgressWaits waits;
    private final TopicPartition name;
    private final long offset;
    private final Gather.Part<DeletedRecords> part;
    private final int place;

    /**
     * @param offset the offset below which records are deleted
     * @param place the partition's place in the request
     */
    FollowersStarts(ShardWiring wiring, TopicPartition name, long offset, Gather.Part<DeletedRecords> part, int place) {
        this.table = wiring.table();
        this.waits = wiring.waits();
        this.name = name;
        this.offset = offset;
        this.part = part;
        this.place = place;
    }

    void begin(int timeoutMs, ShardTurn turn) {
        if (!changed(turn)) {
            waits.park(this, List.of(name), turn.nowMs() + Math.max(0, timeoutMs), turn);
        }
    }

    @Override
    public boolean changed(ShardTurn turn) {
        Partition partition = table.online(name);
        if (partition == null || !partition.leadership().leads()) {
            part.answer(place, DeletedRecords.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER));
        } else if (partition.lowWatermark() >= offset) {
            part.answer(place, new DeletedRecords(ErrorCode.NONE, partition.lowWatermark(), offset));
        }
        return part.isAnswered(place);
    }

    @Override
    public void expired(long nowMs) {
        part.answer(place, DeletedRecords.failed(ErrorCode.REQUEST_TIMED_OUT));
    }
}
