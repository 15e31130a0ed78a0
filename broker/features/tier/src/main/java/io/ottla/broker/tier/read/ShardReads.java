package io.ottla.broker.tier.read;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Batches;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.RemoteRecords;
import io.ottla.storage.log.read.FoundOffset;
import io.ottla.storage.log.read.TimestampSearch;
import java.util.Optional;

/** The remote records of one shard, which owns it. */
final class ShardReads implements RemoteRecords {
    private final ReadLoop loop;
    private final Pieces pieces;
    private final TimeSearches searches;

    ShardReads(ReadLoop loop) {
        this.loop = loop;
        Spans spans = new Spans(loop);
        pieces = new Pieces(loop, spans);
        searches = new TimeSearches(loop, spans);
    }

    @Override
    public Arrival<Batches> batchesAt(Partition partition, long offset, Isolation isolation) {
        return loop.ask(
                partition,
                () -> loop.reads.isOverQuota(loop.turn.nowMs())
                        ? Arrival.pending()
                        : pieces.batchesAt(partition, offset, isolation));
    }

    @Override
    public Arrival<TimestampSearch> firstAtOrAfter(Partition partition, long timestampMs, long fromOffset) {
        return loop.ask(partition, () -> searches.firstAtOrAfter(partition, timestampMs, fromOffset));
    }

    @Override
    public Arrival<Optional<FoundOffset>> maxTimestamp(Partition partition, Optional<FoundOffset> local) {
        return loop.ask(partition, () -> searches.maxTimestamp(partition, local));
    }

    @Override
    public void whenChanged(Runnable retry) {
        loop.whenChanged(retry);
    }

    @Override
    public boolean isOutOfReach() {
        return loop.reads.tiering.isOutOfReach();
    }

    @Override
    public void charge(int bytes) {
        loop.reads.charge(bytes, loop.turn.nowMs());
    }

    @Override
    public int fetchWaitMs() {
        return loop.reads.settings().fetchWaitMs();
    }

    @Override
    public long searchTimeoutMs() {
        return loop.reads.settings().searchTimeoutMs();
    }

    /** Safe from any thread. */
    long cacheBytes() {
        return pieces.sizeBytes();
    }

    /** Safe from any thread. */
    void stop() {
        loop.shard.sendEvenIfFull(turn -> loop.stop());
    }
}
