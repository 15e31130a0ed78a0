package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.GapPermit;
import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.follow.ShardFollower;
import io.ottla.broker.data.partition.Leadership;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.compaction.CompactionConfig;
import io.ottla.storage.log.Rebuild;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.repair.SegmentRepair;
import io.ottla.storage.log.repair.SourceTerms;
import io.ottla.wire.batch.RecordBatch;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Fetches all records for a rebuild, from one replica. That is the leader, unless this replica has become it. The rebuilt
 * part is a new copy of the source's log, so it passes gaps by the same {@link GapPermit} as a follower. An instance lasts
 * for as long as the attempts succeed. Owned by the partition's shard.
 */
final class RebuildSource {
    /** An attempt keeps its half-written segment for this long without records, which outlasts an election. */
    private static final long PATIENCE_MS = 30_000;

    private final Partition partition;
    private final RangeReads reads;
    private final ShardFollower follower;
    private final ShardTurn turn;
    private final BooleanSupplier isStale;

    private GapPermit permit = new GapPermit();
    private int epoch = -1;
    private int sourceId = -1;
    private boolean isForbidden;
    private long cleanedOffset;
    private long heardMs;

    /** The last answer, whose later batches may belong to the next segments, and the offset that it was asked for. */
    private Optional<RangeReads.Sent> last = Optional.empty();

    private long lastAskedOffset;

    /** @param isStale tells if the follower has stopped at a gap in this leader epoch */
    RebuildSource(
            Partition partition, RangeReads reads, ShardFollower follower, ShardTurn turn, BooleanSupplier isStale) {
        this.partition = partition;
        this.reads = reads;
        this.follower = follower;
        this.turn = turn;
        this.isStale = isStale;
        this.cleanedOffset = progress().cleanedOffset();
        this.heardMs = turn.steadyMs();
    }

    private Rebuild progress() {
        return partition.log().health().rebuild().orElse(new Rebuild(0, 0));
    }

    boolean isStale() {
        return isStale.getAsBoolean();
    }

    /** False until the follower has compared its log with that of a new leader, which may have other records at its offsets. */
    boolean hasSameHistory() {
        return isStale() || partition.leadership().inSync();
    }

    /** Lets a stale follower go on past the gap at its end. */
    void resumeFollower() {
        follower.resume(partition, epoch == partition.leadership().epoch() ? permit : new GapPermit(), turn);
    }

    /** @param sources the running replicas, the leader first */
    void fetch(SegmentRepair repair, List<Integer> sources, Consumer<Delivery> then) {
        Leadership now = partition.leadership();
        long offset = repair.wanted().fromOffset();
        if (sources.isEmpty() || !hasSameHistory() || !(now.leads() || sources.getFirst() == now.leaderId())) {
            then.accept(silence());
            return;
        }
        if (epoch != now.epoch() || sourceId != sources.getFirst()) {
            epoch = now.epoch();
            sourceId = sources.getFirst();
            permit = new GapPermit();
            last = Optional.empty();
        }
        Optional<RangeReads.Sent> rest = last.filter(sent ->
                lastAskedOffset <= offset && offset < sent.batches().getLast().nextOffset());
        if (rest.isPresent()) {
            then.accept(from(offset, rest.get()));
        } else if (isStale() && follower.throttle(partition, 0, turn) > 0) {
            heardMs = turn.steadyMs();
            then.accept(new Delivery.Later());
        } else {
            ask(repair, offset, !now.leads() && (isStale() || isForbidden), then);
        }
    }

    private void ask(SegmentRepair repair, long offset, boolean asFollower, Consumer<Delivery> then) {
        long sentMs = turn.nowMs();
        Consumer<RangeReads.Answer> answered = answer -> {
            if (asFollower && !isForbidden && answer instanceof RangeReads.Sent sent && hasOtherEpochs(sent)) {
                // The CRC does not cover the epoch. A leader checks it for a repair, but not for each follower's fetch.
                ask(repair, offset, false, then);
                return;
            }
            isForbidden |= answer == RangeReads.Unsent.FORBIDDEN;
            // The follower itself must tell the leader its true end, or learn the leader's new start.
            if ((asFollower && !isStale()) || answer == RangeReads.Unsent.OUT_OF_RANGE) {
                follower.repeatPosition(partition, turn);
            }
            heardMs = answer instanceof RangeReads.Sent || answer == RangeReads.Unsent.WITHHELD
                    ? turn.steadyMs()
                    : heardMs;
            then.accept(
                    epoch == partition.leadership().epoch() && answer instanceof RangeReads.Sent sent && isFit(sent)
                            ? received(sent, repair, offset, sentMs)
                            : silence());
        };
        if (asFollower) {
            reads.readAsFollower(partition, offset, reads.bytesMax(), answered);
        } else {
            reads.read(partition, sourceId, offset, reads.bytesMax(), answered);
        }
    }

    /** A follower may have diverged from this leader, or be half rebuilt itself. */
    private boolean isFit(RangeReads.Sent sent) {
        return !partition.leadership().leads() || !(sent.marks().isUnfit() || hasOtherEpochs(sent));
    }

    private boolean hasOtherEpochs(RangeReads.Sent sent) {
        PartitionLog log = partition.log();
        return sent.batches().stream()
                .filter(batch -> batch.nextOffset() <= log.logEndOffset())
                .anyMatch(batch -> batch.partitionLeaderEpoch()
                        != log.epochs().at(batch.lastOffset()).orElse(batch.partitionLeaderEpoch()));
    }

    private Delivery silence() {
        return turn.steadyMs() - heardMs < PATIENCE_MS ? new Delivery.Later() : new Delivery.None();
    }

    private Delivery received(RangeReads.Sent sent, SegmentRepair repair, long offset, long sentMs) {
        if (isStale()) {
            follower.throttle(
                    partition,
                    sent.batches().stream().mapToInt(RecordBatch::sizeInBytes).sum(),
                    turn);
        }
        if ((isStale() || partition.log().compactor().isCompacted()) && !isPermitted(sent, repair, offset, sentMs)) {
            return new Delivery.Outdated();
        }
        last = Optional.of(sent);
        lastAskedOffset = offset;
        return from(offset, sent);
    }

    private boolean isPermitted(RangeReads.Sent sent, SegmentRepair repair, long offset, long sentMs) {
        CompactionConfig config = partition.settings().log().compaction();
        boolean isFirst = offset <= partition.log().logStartOffset();
        boolean hasMarks = !sent.marks().equals(RangeReads.UNKNOWN);
        // A replica in sync keeps its own records after the fetched part, with their tombstones.
        long limitOffset = isStale() ? Long.MAX_VALUE : progress().fetchedEndOffset();
        long removedOffset = hasMarks ? Math.min(sent.marks().removedOffset(), limitOffset) : 0;
        GapPermit.Copy copy = new GapPermit.Copy(isFirst, offset, cleanedOffset, repair.inTransaction());
        permit.answered(copy, removedOffset, sent::batches, config, sentMs, turn.nowMs());
        cleanedOffset = Math.min(
                isFirst ? Long.MAX_VALUE : cleanedOffset, Math.max(sent.marks().cleanedOffset(), offset));
        return (hasMarks && removedOffset <= offset) || permit.isValid(config, turn.nowMs());
    }

    private static Delivery from(long offset, RangeReads.Sent sent) {
        List<RecordBatch> batches = sent.batches().stream()
                .filter(batch -> batch.nextOffset() > offset)
                .toList();
        return new Delivery.Batches(new RangeReads.Sent(batches, sent.highWatermark(), sent.marks()), SourceTerms.ANY);
    }
}
