package io.ottla.broker.data.partition;

import io.ottla.broker.shard.LineLimit;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.segment.Damage;
import java.util.HashSet;
import java.util.List;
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

    private final ColdReadGate coldReads;
    private final Set<Partition> retried = new HashSet<>();
    private final LineLimit lines = new LineLimit(more -> LOG.info("{} more partitions are readable again", more));

    ReadRetries(ColdReadGate coldReads) {
        this.coldReads = coldReads;
    }

    /** Called after a read error. The retries go on until the log has none. */
    void begin(Partition partition, ShardTurn turn) {
        if (retried.add(partition)) {
            turn.timers().at(turn.nowMs() + FIRST_PAUSE_MS, nowMs -> retry(partition, 0));
        }
    }

    /** Reads a piece of the first read error from {@code fromOffset} on. After the last one, the next round waits. */
    private void retry(Partition partition, long fromOffset) {
        PartitionLog log = partition.log();
        List<OffsetRange> errors = partition.isOnline() ? log.health().readErrors() : List.of();
        if (errors.isEmpty()) {
            retried.remove(partition);
            return;
        }
        OffsetRange error = errors.stream()
                .filter(range -> range.toOffset() > fromOffset)
                .findFirst()
                .orElse(errors.getFirst());
        long startOffset = Math.max(error.fromOffset(), log.tier().localStartOffset());
        coldReads.scrub(partition, startOffset, PIECE_BYTES, (read, turn) -> {
            long readableOffset = read.damage().map(Damage::fromOffset).orElse(read.nextOffset());
            boolean isReadable = log.coldReads().isCurrent(read) && readableOffset > startOffset;
            if (isReadable) {
                log.health().noteReadable(new OffsetRange(error.fromOffset(), readableOffset));
                if (!log.health().isDamaged()) {
                    log.compactor().noteRepaired();
                    if (lines.admits(turn)) {
                        LOG.info("{} needs no repair: its disk delivers the records again", partition);
                    }
                }
            }
            long nextOffset = isReadable ? readableOffset : error.toOffset();
            boolean goesOn = log.health().readErrors().stream().anyMatch(range -> range.toOffset() > nextOffset);
            turn.timers()
                    .at(turn.nowMs() + (goesOn ? 0 : PAUSE_MS), nowMs -> retry(partition, goesOn ? nextOffset : 0));
        });
    }
}
