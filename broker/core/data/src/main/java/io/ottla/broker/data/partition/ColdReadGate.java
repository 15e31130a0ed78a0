package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.read.ColdRead;
import io.ottla.storage.log.read.ColdReads;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Holds back readers whose records are not in the page cache. Other threads read and check these records first. So a
 * client that reads old records does not delay other clients.
 *
 * <p>If a partition has other replicas, no reader gets past {@link MissingOffsets}, since another replica may have the
 * records. The exceptions are {@link Skips}, and a leader that asks what its follower has. Owned by a shard.
 */
public final class ColdReadGate {
    private final PartitionTable table;
    private final PartitionFailures failures;
    private final Burst burst;
    private final DiskWork readers;
    private final TimedReads timed;
    private final SliceChecks checks;
    private final RecordSources sources = new RecordSources();
    private boolean open;

    /** Tells if a reader at a damaged offset may go on after the damage, since its records are given up. */
    public interface Skips {
        boolean allows(Partition partition, OffsetRange damage, long offset);
    }

    ColdReadGate(PartitionTable table, PartitionFailures failures, Burst burst, TimedReads timed, DiskWork readers) {
        this.table = table;
        this.failures = failures;
        this.burst = burst;
        this.readers = readers;
        this.timed = timed;
        this.checks = new SliceChecks(table.shard(), this, readers);
    }

    public SliceChecks checks() {
        return checks;
    }

    /** The places from which a reader gets its records. */
    public RecordSources sources() {
        return sources;
    }

    /**
     * Lets {@code reader} read as soon as {@code maxBytes} from {@code startOffset} on can be read without blocking on
     * the disk. A reader that does not wait for the disk skips the partition instead.
     */
    public void read(TopicPartition name, long startOffset, int maxBytes, ShardTurn turn, PartitionReader reader) {
        Partition partition = table.serving(name);
        if (partition != null) {
            read(partition, startOffset, maxBytes, turn, reader);
            return;
        }
        PartitionReceiver receiver =
                PartitionReceiver.of(found -> read(found, startOffset, maxBytes, turn, reader), reader::failed);
        if (reader.waitsForLog()) {
            table.find(name, receiver);
        } else {
            table.findOpen(name, receiver);
        }
    }

    /**
     * Calls {@code reader} now if {@code maxBytes} from {@code startOffset} on are in memory. Otherwise, the reader
     * either skips the partition, or is called once the records have been read from disk.
     */
    private void read(Partition partition, long startOffset, int maxBytes, ShardTurn turn, PartitionReader reader) {
        ReadElsewhere cold = readIfCached(partition, startOffset, maxBytes, turn, reader);
        if (cold == null) {
            return;
        }
        if (reader.waitsFor(maxBytes)) {
            cold.joinOrBegin();
        } else {
            reader.passOver(partition);
        }
    }

    /** Returns the read that has to run first, or null if the reader has its answer. */
    private ReadElsewhere readIfCached(
            Partition partition, long askedOffset, int maxBytes, ShardTurn turn, PartitionReader reader) {
        ColdReads reads = partition.log().coldReads();
        boolean isForLeader = reader.isLeaderOf(partition);
        long offset = isForLeader ? nearestLocalOffset(partition.log(), askedOffset) : askedOffset;
        Optional<OffsetRange> damage = partition.leadership().replicated() ? reads.damageAt(offset) : Optional.empty();
        if (mustWaitAt(offset, reader, partition)) {
            if (damage.isPresent() && !partition.isInSyncEnough()) {
                failures.copyStalled(partition);
            }
            reader.failed(ErrorCode.KAFKA_STORAGE_ERROR);
            return null;
        }
        if (damage.isPresent() && !isForLeader) {
            markEndOf(damage.get(), partition, turn);
        }
        long startOffset = damage.isPresent() ? damage.get().toOffset() : offset;
        if (startOffset > offset && mustWaitAt(startOffset, reader, partition)) {
            reader.failed(ErrorCode.KAFKA_STORAGE_ERROR);
            return null;
        }
        Optional<ColdRead> cold = reader.isForRepair()
                ? reads.recheck(startOffset, maxBytes)
                : reads.before(startOffset, maxBytes, checkOf(partition));
        if (cold.isPresent() && !open) {
            return new ReadElsewhere(partition, cold.get(), startOffset, maxBytes, reader);
        }
        if (cold.isPresent() && partition.leadership().replicated()) {
            // The broker stops, and can no longer check the records.
            reader.failed(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            return null;
        }
        reads.ahead(startOffset, maxBytes, checkOf(partition)).ifPresent(next -> readAhead(partition, next, reader));
        serve(partition, startOffset, maxBytes, turn, reader);
        return null;
    }

    private boolean mustWaitAt(long offset, PartitionReader reader, Partition partition) {
        return offset != MissingOffsets.NO_LIMIT && limitOf(reader, partition, offset) == offset;
    }

    private long limitOf(PartitionReader reader, Partition partition, long offset) {
        return sources.missing().limitOf(reader, partition, offset);
    }

    /**
     * Appends an empty batch after skipped damage at the log's end. A follower passes a gap only by the batch after it,
     * and the topic may be idle, or wait for that follower. A mirror must keep the offsets of its source.
     */
    public void markEndOf(OffsetRange damage, Partition leader, ShardTurn turn) {
        long endOffset = leader.log().stagedEndOffset();
        if (!leader.isOnline()
                || damage.toOffset() < endOffset
                || leader.settings().isReadOnly()) {
            return;
        }
        int epoch = leader.leadership().epoch();
        ByteBuffer empty = new BatchBuilder()
                .baseOffset(endOffset)
                .lastOffset(endOffset)
                .leaderEpoch(epoch)
                .maxTimestamp(turn.nowMs())
                .build();
        failures.guarded(leader, turn, () -> {
            leader.log().stage(empty, AppendOrigin.REPLICATION, epoch, turn.nowMs());
            burst.touch(leader, turn);
        });
    }

    private static long nearestLocalOffset(PartitionLog log, long offset) {
        return Math.min(Math.max(offset, log.tier().localStartOffset()), log.logEndOffset());
    }

    public void skipBy(Skips decider) {
        sources.missing().skipBy(decider);
    }

    private static ColdRead.Check checkOf(Partition partition) {
        return partition.leadership().replicated() ? ColdRead.Check.REPLICA : ColdRead.Check.RECORDS;
    }

    private void serve(Partition partition, long startOffset, int maxBytes, ShardTurn turn, PartitionReader reader) {
        try {
            long limitOffset = limitOf(reader, partition, startOffset);
            if (limitOffset == MissingOffsets.NO_LIMIT
                    || startOffset < partition.log().tier().localStartOffset()) {
                reader.read(partition, startOffset, maxBytes, turn);
            } else {
                MissingOffsets.bytesBelow(limitOffset, partition.log(), startOffset, maxBytes)
                        .ifPresentOrElse(
                                bytes -> reader.read(partition, startOffset, bytes, turn),
                                () -> reader.failed(ErrorCode.KAFKA_STORAGE_ERROR));
            }
        } catch (StorageFailure | CorruptLogException failure) {
            reader.failed(failures.readFailed(partition, failure, turn));
        }
    }

    /**
     * Looks for damage in about {@code maxBytes} from {@code startOffset} on, which is in the log, and notes it. Then
     * calls {@code then} on the shard, unless the broker stops.
     */
    public void scrub(Partition partition, long startOffset, int maxBytes, BiConsumer<ColdRead, ShardTurn> then) {
        if (!open) {
            ColdRead read = partition.log().coldReads().scrub(startOffset, maxBytes);
            timed.runAside(partition, read, endOf(partition, read, turn -> then.accept(read, turn)));
        }
    }

    /** Runs long work on records, such as unpacking, as {@link DiskWork} does. A broker that stops runs it at once. */
    public void runElsewhere(Runnable task, Consumer<Optional<Throwable>> done) {
        if (open) {
            DiskWork.run(task, done);
        } else {
            readers.submit(task, done);
        }
    }

    private void readAhead(Partition partition, ColdRead read, PartitionReader reader) {
        if (!open) {
            timed.runAhead(partition, read, kindOf(partition, read, reader), endOf(partition, read, turn -> {}));
        }
    }

    /** The groups of a coordinator wait while it loads its log, so internal topics are urgent. */
    private static TimedReads.Kind kindOf(Partition partition, ColdRead read, PartitionReader reader) {
        if (read.isOfTail()
                || reader.isUrgent(partition)
                || reader.isLeaderOf(partition)
                || InternalTopics.contains(partition.name().topic())) {
            return TimedReads.Kind.URGENT;
        }
        return reader.isReplica() ? TimedReads.Kind.COPY : TimedReads.Kind.REPLAY;
    }

    /** The message that ends a read that no reader waits for. */
    private ShardMessage endOf(Partition partition, ColdRead read, Consumer<ShardTurn> then) {
        ColdReads reads = partition.log().coldReads();
        return turn -> {
            if (isCurrent(partition, reads, read)) {
                ended(partition, read, turn);
            }
            then.accept(turn);
        };
    }

    /** False if the partition's log was closed, replaced or rewritten during the read. The result is then ignored. */
    private boolean isCurrent(Partition partition, ColdReads reads, ColdRead read) {
        return partition.isOnline() && partition.log().coldReads() == reads && reads.isCurrent(read);
    }

    /** Notes the result of a read, and returns the number of good bytes. */
    private int ended(Partition partition, ColdRead read, ShardTurn turn) {
        int goodBytes = partition.log().coldReads().ended(read);
        read.damage().ifPresent(damage -> failures.damaged(partition, damage, turn));
        return goodBytes;
    }

    /** Passes no more reads to other threads. Used when the broker stops: readers then block on the disk themselves. */
    void open() {
        open = true;
        timed.stop();
        checks.stop();
    }

    /** Resumes a reader on the shard after its records were read from disk. */
    private final class ReadElsewhere implements ShardMessage {
        private final Partition partition;
        private final ColdReads reads;
        private final ColdRead read;
        private final long startOffset;
        private final int maxBytes;
        private final PartitionReader reader;
        private boolean hasBegun;

        private ReadElsewhere(
                Partition partition, ColdRead read, long startOffset, int maxBytes, PartitionReader reader) {
            this.partition = partition;
            this.reads = partition.log().coldReads();
            this.read = read;
            this.startOffset = startOffset;
            this.maxBytes = maxBytes;
            this.reader = reader;
        }

        /** A reader that is faster than the disk catches up with its read ahead. It must not read the same again. */
        void joinOrBegin() {
            if (kindOf(partition, read, reader) == TimedReads.Kind.URGENT || !timed.joinAhead(partition, read, this)) {
                begin();
            }
        }

        void begin() {
            hasBegun = true;
            timed.runAwaited(partition, read, kindOf(partition, read, reader), this);
        }

        @Override
        public void deliver(ShardTurn turn) {
            table.findOpen(partition.name(), PartitionReceiver.of(found -> resume(found, turn), reader::failed));
        }

        private void resume(Partition found, ShardTurn turn) {
            if (!hasBegun || !isCurrent(partition, reads, read)) {
                readAgain(found, startOffset, turn);
                return;
            }
            int goodBytes = ended(partition, read, turn);
            if (goodBytes > 0) {
                serve(partition, startOffset, Math.min(goodBytes, maxBytes), turn, reader);
            } else if (partition.leadership().replicated() || read.damage().isEmpty()) {
                // The next offset is in the next segment, or in damage that is known now.
                readAgain(partition, Math.min(read.nextOffset(), limitOf(reader, partition, startOffset)), turn);
            } else {
                reader.failed(
                        PartitionFailures.errorFor(partition, read.damage().get()));
            }
        }

        private void readAgain(Partition current, long offset, ShardTurn turn) {
            ReadElsewhere cold = readIfCached(current, offset, maxBytes, turn, reader);
            if (cold != null) {
                cold.begin();
            }
        }

        @Override
        public void failed(Throwable cause) {
            reader.failed(ErrorCode.UNKNOWN_SERVER_ERROR);
        }
    }
}
