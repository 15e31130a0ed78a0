package io.ottla.broker.status.lag;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Batches;
import io.ottla.broker.data.partition.ColdReadGate;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionQuery;
import io.ottla.broker.data.partition.PartitionReceiver;
import io.ottla.broker.data.partition.PartitionTable;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.data.partition.WaitingReader;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.broker.peer.client.Parts;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.log.read.ReadResult;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The partitions that this broker leads, asked on their shards. */
public record OwnPartitions(Partitions partitions) implements PartitionLeaders {
    private static final int ANY_EPOCH = -1;

    /** A larger query would keep the clients of the shards waiting. */
    private static final int PARTITIONS_OF_QUERY = 2_000;

    @Override
    public PartitionReads.Offsets ends(int leader, List<TopicPartition> names) throws IOException {
        return offsets(names, OwnPartitions::endOf);
    }

    @Override
    public PartitionReads.Offsets starts(int leader, List<TopicPartition> names) throws IOException {
        return offsets(names, partition -> OptionalLong.of(partition.log().logStartOffset()));
    }

    /** Returns the local size of each partition, in bytes. Leaves out those that this broker does not lead. */
    public Map<TopicPartition, Long> sizes(List<TopicPartition> names) throws IOException {
        return offsets(names, OwnPartitions::sizeOf).found();
    }

    private static OptionalLong sizeOf(Partition partition) {
        return partition.leadership().leads() ? OptionalLong.of(partition.log().sizeBytes()) : OptionalLong.empty();
    }

    private PartitionReads.Offsets offsets(List<TopicPartition> names, Function<Partition, OptionalLong> offsetOf)
            throws IOException {
        PartitionQuery<TopicPartition, OptionalLong> query = new PartitionQuery<>(
                partitions,
                name -> name,
                (partition, name, turn) -> offsetOf.apply(partition),
                error -> OptionalLong.empty());
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (List<TopicPartition> some : Parts.ofAtMost(PARTITIONS_OF_QUERY, names)) {
            CompletableFuture<List<OptionalLong>> answer = new CompletableFuture<>();
            query.start(some, answer::complete, answer::completeExceptionally);
            Iterator<OptionalLong> found = ShardAnswers.await(answer).iterator();
            some.forEach(name -> found.next().ifPresent(offset -> offsets.put(name, offset)));
        }
        return new PartitionReads.Offsets(offsets, Set.of());
    }

    /** Empty while a new leader does not know yet how much of its log is replicated. */
    private static OptionalLong endOf(Partition partition) {
        return partition.checkLeader(ANY_EPOCH) == ErrorCode.NONE
                        && partition.epochStartOffset() <= partition.highWatermark()
                ? OptionalLong.of(partition.bound(Isolation.HIGH_WATERMARK))
                : OptionalLong.empty();
    }

    @Override
    public BatchHeader header(LedPartition source, long offset) throws IOException {
        TopicPartition name = source.partition();
        HeaderReader reader = new HeaderReader(
                partitions.tableOf(name), partitions.wiringOf(name).coldReads(), offset, new CompletableFuture<>());
        partitions.ownerOf(name).send(turn -> reader.begin(name, turn));
        return ShardAnswers.await(reader.header());
    }

    /** Reads the header of a batch, once the batch is in memory. */
    private record HeaderReader(
            PartitionTable table, ColdReadGate coldReads, long offset, CompletableFuture<BatchHeader> header)
            implements WaitingReader {
        void begin(TopicPartition name, ShardTurn turn) {
            table.find(
                    name,
                    PartitionReceiver.of(
                            partition -> coldReads.read(name, startIn(partition), RecordBatch.HEADER_SIZE, turn, this),
                            this::failed));
        }

        private long startIn(Partition partition) {
            return Math.max(offset, partition.log().logStartOffset());
        }

        @Override
        public void read(Partition partition, long startOffset, int maxBytes, ShardTurn turn) {
            Arrival<Batches> batches =
                    coldReads.sources().batchesAt(partition, startIn(partition), Isolation.HIGH_WATERMARK);
            if (batches.isReady()) {
                ReadResult result = batches.value().read(maxBytes, AtLeast.ONE_BATCH);
                header.complete(result instanceof LogSlice slice ? headerIn(slice) : BatchHeader.UNKNOWN);
            } else if (batches.hasFailed() || header.isDone()) {
                header.complete(BatchHeader.UNKNOWN);
            } else {
                coldReads.sources().remote().whenChanged(() -> begin(partition.name(), turn));
            }
        }

        private static BatchHeader headerIn(LogSlice slice) {
            ByteBuffer header = ByteBuffer.allocate(Math.min(RecordBatch.HEADER_SIZE, slice.sizeInBytes()));
            try {
                slice.copyTo(header, 0, header.capacity());
                return BatchHeader.in(header.flip());
            } catch (IOException unreadable) {
                return BatchHeader.UNKNOWN;
            } finally {
                slice.release();
            }
        }

        @Override
        public void failed(ErrorCode error) {
            header.complete(BatchHeader.UNKNOWN);
        }
    }
}
