package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.ColdRead;
import io.ottla.storage.log.ColdReads;
import io.ottla.wire.api.ErrorCode;
import java.util.Optional;

/**
 * Holds back readers whose records are not in the page cache. Other threads read and check these records first. So a
 * client that reads old records does not delay other clients. Owned by the {@link PartitionTable} of a shard, and
 * called only by the thread that works for this shard.
 */
final class ColdReadGate {
    private final PartitionTable table;
    private final DiskWork readers;
    private boolean open;

    ColdReadGate(PartitionTable table, DiskWork readers) {
        this.table = table;
        this.readers = readers;
    }

    /**
     * True if {@code maxBytes} from {@code startOffset} on can be read now. Another thread may then load the next
     * records in advance. If false, {@code reader} either skips the partition, or is called once the records have been
     * read from disk.
     */
    boolean admits(Partition partition, long startOffset, int maxBytes, PartitionReader reader) {
        if (open) {
            return true;
        }
        ColdReads reads = partition.log().coldReads();
        Optional<ColdRead> cold = reads.before(startOffset, maxBytes);
        if (cold.isEmpty()) {
            reads.ahead(startOffset, maxBytes)
                    .ifPresent(next -> readers.submit(
                            next::run,
                            outcome -> table.shard().sendEvenIfFull(turn -> {
                                if (isCurrent(partition, reads)) {
                                    reads.ended(next);
                                }
                            })));
            return true;
        }
        if (reader.waitsFor(maxBytes)) {
            ColdRead read = cold.get();
            readers.submit(
                    read::run,
                    outcome ->
                            table.shard().sendEvenIfFull(new ReadElsewhere(partition, reads, read, maxBytes, reader)));
        } else {
            reader.passOver(partition);
        }
        return false;
    }

    /** False if the partition's log was closed or replaced during the read. The result is then ignored. */
    private boolean isCurrent(Partition partition, ColdReads reads) {
        return table.online(partition.name()) == partition && partition.log().coldReads() == reads;
    }

    /** Lets all readers through from now on. Used when the broker stops: readers then block on the disk themselves. */
    void open() {
        open = true;
    }

    /** Resumes a reader on the shard after its records were read from disk. */
    private final class ReadElsewhere implements ShardMessage {
        private final Partition partition;
        private final ColdReads reads;
        private final ColdRead read;
        private final int maxBytes;
        private final PartitionReader reader;

        private ReadElsewhere(
                Partition partition, ColdReads reads, ColdRead read, int maxBytes, PartitionReader reader) {
            this.partition = partition;
            this.reads = reads;
            this.read = read;
            this.maxBytes = maxBytes;
            this.reader = reader;
        }

        @Override
        public void deliver(ShardTurn turn) {
            boolean same = isCurrent(partition, reads);
            int goodBytes = same ? reads.ended(read) : maxBytes;
            if (goodBytes == 0) {
                reader.failed(ErrorCode.CORRUPT_MESSAGE);
            } else {
                table.readWhenFound(partition.name(), Math.min(goodBytes, maxBytes), turn, reader);
            }
        }

        @Override
        public void failed(Throwable cause) {
            reader.failed(ErrorCode.UNKNOWN_SERVER_ERROR);
        }
    }
}
