package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.fetchsession.PartitionAlarm;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionReader;
import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;

/** Reads one partition of a fetch, on the partition's shard. Cold records are loaded while the fetch goes on. */
final class FetchPart implements PartitionReader {
    private final Round round;
    private final ShardFetch shard;
    private final FetchPartition asked;
    private final TopicPartition name;
    private final PartitionAlarm alarm;
    private final int place;
    private boolean isCold;
    private boolean isLoading;

    /**
     * One read of a fetch on one shard.
     *
     * @param awaitsDisk true if nothing else could end the fetch before its cold records are read
     */
    record Round(
            ShardFetch shard, Gather.Part<FetchedRecords> part, ColdLoads loads, boolean awaitsDisk, ShardTurn turn) {}

    /**
     * @param alarm null if the partition cannot sleep in a session
     * @param place the partition's index in the whole fetch
     */
    FetchPart(Round round, FetchPartition asked, TopicPartition name, PartitionAlarm alarm, int place) {
        this.round = round;
        this.shard = round.shard();
        this.asked = asked;
        this.name = name;
        this.alarm = alarm;
        this.place = place;
    }

    @Override
    public void read(Partition partition, long startOffset, int maxBytes, ShardTurn turn) {
        if (isLoading) {
            round.loads().ended(shard, asked, name, turn);
            return;
        }
        if (!isCold) {
            round.loads().claim(shard, asked);
        }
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
        round.part().answer(place, fetched);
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
    public boolean isUrgent(Partition partition) {
        return shard.isFromNeededFollower(partition);
    }

    @Override
    public boolean isReplica() {
        return shard.isFromReplica();
    }

    @Override
    public boolean isForRepair() {
        return shard.isForRepair();
    }

    @Override
    public void failed(ErrorCode error) {
        if (isLoading) {
            round.loads().ended(shard, asked, name, round.turn());
        } else {
            round.part().answer(place, FetchedRecords.failed(asked.target(), error));
        }
    }

    @Override
    public boolean waitsFor(int maxBytes) {
        isCold = true;
        if (!shard.waitsFor(maxBytes)) {
            return false;
        }
        ColdLoads loads = round.loads();
        Partition partition = loads.table().online(name);
        if (round.awaitsDisk() || partition == null || loads.mustAwait(shard, asked)) {
            return true;
        }
        FetchedRecords meanwhile = shard.passOver(partition, asked, Throttling.LOADING);
        isLoading = meanwhile.throttling() == Throttling.LOADING && loads.begin(shard, asked);
        round.part().answer(place, meanwhile);
        return isLoading;
    }

    @Override
    public void passOver(Partition partition) {
        if (!round.part().isAnswered(place)) {
            round.part().answer(place, shard.passOver(partition, asked, Throttling.COLD));
        }
    }
}
