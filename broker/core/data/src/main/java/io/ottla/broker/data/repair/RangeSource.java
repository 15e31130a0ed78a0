package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.RangeReads;
import io.ottla.broker.data.partition.ClusterViews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.repair.SourceTerms;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Fetches the damaged records while the attempts succeed. It stays with a replica for as long as that delivers, and then asks the
 * next. So the sources may be damaged too, in other places. Owned by the partition's shard.
 */
final class RangeSource {
    /** Most damage is one batch. Each further fetch is twice as large. */
    private static final int FETCH_BYTES_MIN = 4 << 10;

    private static final int FETCH_BYTES_MAX = 1 << 20;

    private final Partition partition;
    private final ClusterViews views;
    private final RangeReads reads;
    private final Holes holes;

    /** The replicas that have failed at {@link #askedOffset}. */
    private final Set<Integer> failed = new HashSet<>();

    private long askedOffset = -1;
    private int sourceId = -1;
    private int fetchBytes = FETCH_BYTES_MIN;
    private boolean isLeaderUnfit;

    RangeSource(Partition partition, ClusterViews views, RangeReads reads, Holes holes) {
        this.partition = partition;
        this.views = views;
        this.reads = reads;
        this.holes = holes;
    }

    /** Tells if a replica has this offset, or an operator has given it up. That is cheaper than an attempt. */
    void probe(long offset, Consumer<Boolean> then) {
        fetch(new OffsetRange(offset, offset + 1), 1, delivery -> {
            askedOffset = -1;
            then.accept(!(delivery instanceof Delivery.None));
        });
    }

    void fetch(OffsetRange wanted, Consumer<Delivery> then) {
        fetch(wanted, fetchBytes, then);
    }

    private void fetch(OffsetRange wanted, int maxBytes, Consumer<Delivery> then) {
        if (askedOffset != wanted.fromOffset()) {
            askedOffset = wanted.fromOffset();
            failed.clear();
            isLeaderUnfit = false;
        }
        List<Integer> left = Peers.sourcesOf(views, partition).stream()
                .filter(id -> !failed.contains(id))
                .toList();
        if (left.isEmpty()) {
            then.accept(lastResort());
            return;
        }
        sourceId = left.contains(sourceId) ? sourceId : left.getFirst();
        int epoch = partition.leadership().epoch();
        reads.read(partition, sourceId, askedOffset, maxBytes, answer -> {
            if (epoch != partition.leadership().epoch()) {
                then.accept(new Delivery.Later());
            } else if (answer instanceof RangeReads.Sent sent) {
                then.accept(batchesOf(sent, wanted));
            } else {
                refuse(wanted, answer == RangeReads.Unsent.FORBIDDEN);
                fetch(wanted, maxBytes, then);
            }
        });
    }

    private Delivery lastResort() {
        Optional<OffsetRange> hole = holes.givenUpAt(askedOffset);
        if (hole.isPresent()) {
            return new Delivery.GivenUp(hole.get().toOffset());
        }
        // Only a replica in sync knows that its leader has the same history. Its terms are wider, too.
        return isLeaderUnfit && partition.leadership().inSync() ? new Delivery.Misfit() : new Delivery.None();
    }

    /** False once a replica has returned that may have some of these records. */
    boolean isGivenUp(OffsetRange range) {
        return holes.isGivenUp(range);
    }

    private Delivery batchesOf(RangeReads.Sent sent, OffsetRange wanted) {
        boolean isLast = sent.batches().getLast().nextOffset() >= wanted.toOffset();
        fetchBytes = isLast ? FETCH_BYTES_MIN : Math.min(2 * fetchBytes, FETCH_BYTES_MAX);
        boolean areInSync = partition.leadership().inSync()
                && Peers.of(views, partition)
                        .filter(peers -> peers.known().isr().contains(sourceId))
                        .isPresent();
        PartitionLog log = partition.log();
        return new Delivery.Batches(
                sent,
                log.compactor().isCompacted()
                        ? log.repairs().termsFor(wanted, sent.marks(), areInSync)
                        : SourceTerms.ofPlainLog(
                                areInSync && sourceId == partition.leadership().leaderId()));
    }

    /** Passes over the last source. {@code isLasting} is true if it has the records, but they will never do. */
    void refuse(OffsetRange wanted, boolean isLasting) {
        if (askedOffset == wanted.fromOffset()) {
            failed.add(sourceId);
            isLeaderUnfit |= isLasting && sourceId == partition.leadership().leaderId();
        }
    }
}
