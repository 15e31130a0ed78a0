package io.ottla.broker.tier;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.PartitionWatcher;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.remote.RemoteListing;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** The tiered partitions of one shard. Owned by the shard. */
public final class ShardTier {
    private final Tiering tiering;
    private final PartitionTable table;
    private final BiFunction<Partition, ShardTurn, PartitionTier> newTerm;

    /** The partitions with a duty, and those whose listing was asked for. */
    private final Map<TopicPartition, PartitionTier> terms = new LinkedHashMap<>();

    private volatile List<TierSnapshot.Led> figures = List.of();

    private ReplicaReads replicaReads = (partition, brokerId, offset, then) -> then.accept(ReplicaReads.Answer.UNKNOWN);

    ShardTier(Tiering tiering, ShardWiring wiring) {
        this.tiering = tiering;
        this.table = wiring.table();
        this.newTerm = (partition, turn) -> new PartitionTier(tiering, wiring, partition, turn);
    }

    /**
     * The partition's objects; empty until they are listed in its current leader epoch. A leader keeps its listing up to
     * date. That of a follower grows stale.
     */
    public Optional<RemoteListing> listing(Partition partition) {
        PartitionTier term = terms.get(partition.name());
        return term != null && term.isOf(partition) ? term.listing() : Optional.empty();
    }

    /**
     * Lists the partition's objects, for the first time or again. Calls {@code then} later on this shard, with nothing
     * if the store has failed or the partition has changed. Callers share listings, which are some time apart.
     */
    public void list(Partition partition, Consumer<Optional<RemoteListing>> then) {
        table.shard().sendEvenIfFull(turn -> {
            if (partition.isOnline()) {
                termOf(partition, turn).list(then);
            } else {
                then.accept(Optional.empty());
            }
        });
    }

    /** Lets leaders ask the other replicas for records that they cannot read themselves. */
    public void askThrough(ReplicaReads reads) {
        replicaReads = reads;
    }

    ReplicaReads replicaReads() {
        return replicaReads;
    }

    private PartitionTier termOf(Partition partition, ShardTurn turn) {
        return terms.computeIfAbsent(partition.name(), name -> newTerm.apply(partition, turn));
    }

    void start(ShardTurn turn) {
        table.watch(new Watcher(), turn);
        tiering.everyTick(turn, () -> {
            List.copyOf(terms.values()).forEach(PartitionTier::step);
            figures = terms.values().stream()
                    .flatMap(term -> term.figures().stream())
                    .toList();
        });
    }

    /** A replica whose first records are in the bucket only. */
    Optional<TopicPartition> anyWithRemotePart() {
        return table.allOnline().stream()
                .filter(partition -> partition.log().tier().hasRemotePart())
                .map(Partition::name)
                .findFirst();
    }

    /** Safe from any thread. */
    List<TierSnapshot.Led> figures() {
        return figures;
    }

    private final class Watcher implements PartitionWatcher {
        @Override
        public boolean watches(String topic) {
            return true;
        }

        @Override
        public void led(Partition partition, ShardTurn turn) {
            PartitionTier before = terms.get(partition.name());
            if (before != null && !before.isOf(partition)) {
                gone(partition.name());
            }
            if (PartitionTier.hasDuty(partition)) {
                PartitionTier term = termOf(partition, turn);
                table.shard().sendEvenIfFull(later -> term.step());
            }
        }

        @Override
        public void gone(TopicPartition name) {
            PartitionTier term = terms.remove(name);
            if (term != null) {
                term.end();
            }
        }
    }
}
