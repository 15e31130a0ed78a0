package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.fetchsession.PartitionAlarm;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionReader;
import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.wire.api.ErrorCode;

/**
 * Reads one partition of a fetch, on the partition's shard.
 *
 * @param alarm null if the partition cannot sleep in a session
 * @param place the partition's index in the whole fetch
 */
record FetchPart(
        ShardFetch shard, FetchPartition asked, PartitionAlarm alarm, Gather.Part<FetchedRecords> part, int place)
        implements PartitionReader {
    @Override
    public void read(Partition partition, long startOffset, int maxBytes, ShardTurn turn) {
        FetchedRecords fetched = shard.read(partition, asked, startOffset, maxBytes, turn.nowMs());
        if (alarm != null && fetched.atEnd()) {
            alarm.set(partition, asked);
        }
        if (shard.isFirstRead()
                && !isForRepair()
                && fetched.recordsSizeInBytes() > 0
                && fetched.throttling() != Throttling.REMOTE
                && partition.leadership().replicated()) {
            partition.log().coldReads().noteSent(shard.readerId(), startOffset, turn.steadyMs());
        }
        part.answer(place, fetched);
    }

    @Override
    public boolean waitsForLog() {
        return shard.waitsForLogs();
    }

    @Override
    public boolean isLeaderOf(Partition partition) {
        return shard.isFromLeader(partition, asked);
    }

    @Override
    public boolean isForRepair() {
        return shard.isForRepair();
    }

    @Override
    public void failed(ErrorCode error) {
        part.answer(place, FetchedRecords.failed(asked.target(), error));
    }

    @Override
    public boolean waitsFor(int maxBytes) {
        return shard.waitsFor(maxBytes);
    }

    @Override
    public void passOver(Partition partition) {
        part.answer(place, shard.passOver(partition, asked));
    }
}
