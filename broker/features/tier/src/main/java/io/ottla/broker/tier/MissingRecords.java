package io.ottla.broker.tier;

import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.remote.RemoteListing;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/**
 * Handles the remote records that a leader cannot read, because its store has a {@link Gap} or is out of its reach. If an
 * in-sync replica can deliver them, the leader hands over. The new leader also uploads them again, if it has them on
 * disk. Owned by the shard.
 */
final class MissingRecords {
    private final PartitionTier tier;
    private Optional<Gap> gap = Optional.empty();

    /** The listing that first showed the gap; null once a later one has shown it too. */
    private RemoteListing onlyWitness;

    private Optional<CopySearch> search = Optional.empty();
    private Optional<String> logged = Optional.empty();

    MissingRecords(PartitionTier tier) {
        this.tier = tier;
    }

    boolean hasGap() {
        return gap.isPresent();
    }

    /** Describes the first gap, and what to do about it. */
    Optional<String> trouble() {
        return gap.map(found -> "Tiered storage cannot find the segments of " + tier.term.name() + ": "
                + answersOn(found).map(found::describe).orElseGet(found::describe));
    }

    private Optional<CopySearch.Result> answersOn(Gap found) {
        return search.filter(one -> one.offset() == found.toOffset() - 1).flatMap(CopySearch::result);
    }

    void findGap(RemoteListing listing) {
        boolean hadGap = hasGap();
        gap = Gap.firstIn(tier.partition.log(), listing);
        if (hasGap() && !hadGap) {
            // An earlier leader may have noted a higher start during the last listing.
            onlyWitness = listing;
            tier.listAgain();
        } else if (listing != onlyWitness) {
            onlyWitness = null;
        }
    }

    void step() {
        OptionalLong wanted = wantedOffset();
        if (wanted.isEmpty()) {
            search = Optional.empty();
            logged = Optional.empty();
            return;
        }
        CopySearch current = search.filter(one -> one.offset() == wanted.getAsLong())
                .orElseGet(() -> new CopySearch(tier, wanted.getAsLong()));
        search = Optional.of(current);
        current.step();
        OptionalInt holder = current.result().map(CopySearch.Result::holder).orElse(OptionalInt.empty());
        if (holder.isPresent()) {
            tier.failures.lacksRemoteRecords(tier.partition, id -> id == holder.getAsInt(), tier.turn);
        }
        if (gap.flatMap(this::answersOn).isPresent()
                && !trouble().equals(logged)
                && tier.term.tiering().warnDespiteStore(trouble().orElseThrow())) {
            logged = trouble();
        }
    }

    /**
     * The record to ask the others for. A replica with any part of a gap on its disk has the gap's last record. Without a
     * store, only a replica that can deliver the whole log is worth a change of leaders.
     */
    private OptionalLong wantedOffset() {
        if (hasGap() && onlyWitness == null) {
            return OptionalLong.of(gap.get().toOffset() - 1);
        }
        PartitionLog log = tier.partition.log();
        return tier.term.tiering().isOutOfReach() && log.tier().hasRemotePart()
                ? OptionalLong.of(log.logStartOffset())
                : OptionalLong.empty();
    }
}
