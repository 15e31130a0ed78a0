package io.ottla.broker.data.partition;

import io.ottla.broker.data.wait.EarlyRequests;
import io.ottla.broker.shard.Gather;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Asks partitions a question, and collects the answers. Each partition must be able to answer immediately. Any thread
 * may start a query.
 *
 * @param <I> the question to one partition
 * @param <A> the answer of one partition
 */
public final class PartitionQuery<I, A> {
    private final Partitions partitions;
    private final Function<I, TopicPartition> partitionOf;
    private final Asking<I, A> asking;
    private final Function<ErrorCode, A> failed;

    /** Finds the answer of one partition. Called on the partition's shard. */
    @FunctionalInterface
    public interface Asking<I, A> {
        A ask(Partition partition, I item, ShardTurn turn);

        /**
         * True if the client knows a later leader epoch than this broker. The question then waits for the broker to
         * learn of that epoch, but only for a short time.
         */
        default boolean isEarly(Partition partition, I item) {
            return false;
        }
    }

    /** @param failed returns the answer for an error, such as a missing partition or a failed disk */
    public PartitionQuery(
            Partitions partitions,
            Function<I, TopicPartition> partitionOf,
            Asking<I, A> asking,
            Function<ErrorCode, A> failed) {
        this.partitions = partitions;
        this.partitionOf = partitionOf;
        this.asking = asking;
        this.failed = failed;
    }

    /**
     * Asks the partition of each item. {@code whenAll} gets the answers in the order of {@code items}, on one of the
     * shards. Without items it is called at once.
     *
     * @param onFailure called when {@code whenAll} throws
     */
    public void start(List<I> items, Consumer<List<A>> whenAll, Consumer<Throwable> onFailure) {
        if (items.isEmpty()) {
            whenAll.accept(List.of());
            return;
        }
        Gather.start(
                items,
                item -> partitions.ownerOf(partitionOf.apply(item)),
                Gather.inSteps((turn, part, place) -> {
                    ShardWiring wiring = partitions.wiringOf(part.shard());
                    I item = items.get(place);
                    wiring.table().find(partitionOf.apply(item), new Found(item, wiring, turn, part, place));
                }),
                new Gather.Ending<>(whenAll, place -> failed.apply(ErrorCode.UNKNOWN_SERVER_ERROR), onFailure));
    }

    private final class Found implements PartitionReceiver {
        private final I item;
        private final PartitionTable table;
        private final PartitionFailures failures;
        private final EarlyRequests early;
        private final ShardTurn turn;
        private final Gather.Part<A> part;
        private final int place;
        private boolean hasWaited;

        private Found(I item, ShardWiring wiring, ShardTurn turn, Gather.Part<A> part, int place) {
            this.item = item;
            this.table = wiring.table();
            this.failures = wiring.failures();
            this.early = wiring.early();
            this.turn = turn;
            this.part = part;
            this.place = place;
        }

        @Override
        public void found(Partition partition) {
            if (!hasWaited && asking.isEarly(partition, item)) {
                hasWaited = true;
                int known = partition.leadership().epoch();
                early.park(partition.name(), known, () -> table.find(partition.name(), this), turn);
                return;
            }
            part.answer(place, failures.guardedRead(partition, turn, () -> asking.ask(partition, item, turn), failed));
        }

        @Override
        public void missing(ErrorCode error) {
            part.answer(place, failed.apply(error));
        }
    }
}
