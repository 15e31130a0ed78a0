package io.ottla.broker.data.partition;

import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.storage.log.OffsetRange;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets consumers, followers and coordinators go on after damaged records that a leader has given up. {@code
 * data.repair.Holes} decides which those are. Owned by a shard.
 */
final class SkippedDamage {
    private static final long ERROR_AFTER_MS = 30_000;
    private static final int NO_EPOCH = -1;
    private static final Logger LOG = LoggerFactory.getLogger(SkippedDamage.class);

    private final Map<ReplicaId, Map<OffsetRange, Range>> ranges = new HashMap<>();

    private static final class Range {
        /** The leader epoch in which all running replicas lack the records from {@link #lackedFromOffset} on. */
        int lackedInEpoch = NO_EPOCH;

        long lackedFromOffset;
        OptionalLong firstRefusedMs = OptionalLong.empty();
        boolean isSkipLogged;
        boolean isWaitLogged;
    }

    /** Called when a reader asks for a damaged offset. Returns true if it may go on after the damage. */
    boolean allows(Partition partition, OffsetRange damage, long offset, long steadyMs) {
        if (!partition.leadership().leads()) {
            return false;
        }
        Range range = rangeOf(partition, damage);
        boolean isLacked = range.lackedInEpoch == partition.leadership().epoch() && offset >= range.lackedFromOffset;
        if (!isLacked) {
            logLongWait(partition, damage, range, steadyMs);
        } else if (!range.isSkipLogged) {
            range.isSkipLogged = true;
            LOG.warn(
                    "Readers of {} skip the damaged offsets {}",
                    partition,
                    new OffsetRange(range.lackedFromOffset, damage.toOffset()));
        }
        return isLacked;
    }

    void note(Partition leader, OffsetRange damage, long lackedFromOffset) {
        Range range = rangeOf(leader, damage);
        range.lackedInEpoch = leader.leadership().epoch();
        range.lackedFromOffset = lackedFromOffset;
    }

    private Range rangeOf(Partition partition, OffsetRange damage) {
        Map<OffsetRange, Range> known = ranges.computeIfAbsent(partition.id(), id -> new HashMap<>());
        if (!known.containsKey(damage)) {
            known.keySet().retainAll(Set.copyOf(partition.log().health().damage()));
        }
        return known.computeIfAbsent(damage, any -> new Range());
    }

    private static void logLongWait(Partition partition, OffsetRange damage, Range range, long steadyMs) {
        long sinceMs = range.firstRefusedMs.orElse(steadyMs);
        range.firstRefusedMs = OptionalLong.of(sinceMs);
        if (steadyMs - sinceMs >= ERROR_AFTER_MS && !range.isWaitLogged) {
            range.isWaitLogged = true;
            LOG.error(
                    "Readers of {} still wait at the damaged offsets {}. Start its other replicas. If none has these"
                            + " records, see: ottla give-up --topic {} --partition {}",
                    partition,
                    damage,
                    partition.name().topic(),
                    partition.name().partition());
        }
    }
}
