package io.ottla.broker.api.fetch;

import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.fetchsession.PartitionAlarm;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionReader;
import io.ottla.broker.data.partition.SliceChecks;
import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.read.SliceCheck;
import io.ottla.wire.api.ErrorCode;
import java.util.Optional;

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
            ShardFetch shard, Gather.Part<FetchedRecords> part, FetchShard owner, boolean awaitsDisk, ShardTurn turn) {
        ColdLoads loads() {
            return owner.loads();
        }
    }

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
        if (isLeaderOf(partition)) {
            fetched = fetched.with(round.owner().fitnessOf(partition, turn.nowMs()));
        }
        // A read from the disk has just checked cold records.
        if (isCold || fetched.records() == null) {
            round.part().answer(place, fetched);
        } else {
            checkAndAnswer(partition, startOffset, fetched);
        }
    }

    private void checkAndAnswer(Partition partition, long startOffset, FetchedRecords fetched) {
        SliceChecks checks = round.owner().coldReads().checks();
        Optional<SliceCheck> check = checks.of(partition, startOffset, fetched.records(), isReplica());
        if (check.isEmpty()) {
            round.part().answer(place, fetched);
            return;
        }
        checks.run(partition, check.get(), verdict -> {
            if (verdict == SliceChecks.Verdict.SOUND) {
                round.part().answer(place, fetched);
            } else if (verdict == SliceChecks.Verdict.OUTDATED && !isForRepair() && !isLeaderOf(partition)) {
                // The reader asks again. A replica in search of records would take this for a sign that there are none.
                round.part().answer(place, fetched.withoutRecords().asExhausted());
            } else {
                fetched.release();
                failed(ErrorCode.KAFKA_STORAGE_ERROR);
            }
        });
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
        Partition partition = round.owner().table().online(name);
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
