package io.ottla.broker.data.partition;

import io.ottla.broker.shard.LineLimit;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads records again that count as damaged only because the disk has refused them. The error may pass, as on network
 * storage, and no repair helps if all replicas have had it. Owned by a shard.
 */
final class ReadRetries {
    private static final long FIRST_PAUSE_MS = 250;
    private static final long PAUSE_MS = 10_000;
    private static final int PIECE_BYTES = 1 << 20;
    private static final Logger LOG = LoggerFactory.getLogger(ReadRetries.class);

    private final PartitionTable table;
    private final Set<Partition> retried = new HashSet<>();
    private final LineLimit lines = new LineLimit(more -> LOG.info("{} more partitions are readable again", more));

    ReadRetries(PartitionTable table) {
        this.table = table;
    }

    /** Called after a read error. The retries go on until the log has no read errors, or has lasting damage. */
    void begin(Partition partition, ShardTurn turn) {
        if (retried.add(partition)) {
            turn.timers().at(turn.nowMs() + FIRST_PAUSE_MS, nowMs -> retry(partition));
        }
    }

    private void retry(Partition partition) {
        PartitionLog log = partition.log();
        if (table.online(partition.name()) != partition || !log.health().hasOnlyReadErrors()) {
            retried.remove(partition);
            return;
        }
        long fromOffset = log.health().damage().getFirst().fromOffset();
        long startOffset = Math.max(fromOffset, log.tier().localStartOffset());
        table.coldReads().scrub(partition, startOffset, PIECE_BYTES, (read, turn) -> {
            boolean isReadable =
                    log.coldReads().isCurrent(read) && read.damage().isEmpty() && read.nextOffset() > fromOffset;
            if (isReadable) {
                log.health().noteReadable(fromOffset, read.nextOffset());
                if (!log.health().isDamaged() && lines.admits(turn)) {
                    LOG.info("{} needs no repair: its disk delivers the records again", partition);
                }
            }
            turn.timers().at(turn.nowMs() + (isReadable ? 0 : PAUSE_MS), nowMs -> retry(partition));
        });
    }
}
