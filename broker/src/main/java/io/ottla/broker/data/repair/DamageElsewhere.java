package io.ottla.broker.data.repair;

import io.ottla.broker.data.follow.TrialReads;
import io.ottla.storage.log.OffsetRange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Learns from a {@link SourceCheck} whether the other replicas have the records that this one cannot read. Pure.
 *
 * <p>Replicas that lack the same record may lack different numbers of later ones. The replica whose damage ends first
 * must be the one that lets readers skip. So a range counts as held while another replica has its last record.
 */
final class DamageElsewhere {
    private long refusedOffset = -1;
    /** The leaders that could not read {@link #refusedOffset}, counted once in each epoch. */
    private int refusals;

    private int refusedInEpoch = -1;
    /** The ranges that other leaders have skipped. The checks of other replicas may still wait there. */
    private final Set<OffsetRange> skipped = new HashSet<>();
    /** The broker that has delivered the last record of a range. */
    private final Map<OffsetRange, Integer> holders = new HashMap<>();

    /** Counts a leader that stops the check at {@code offset}. Returns false if it was counted before. */
    boolean stoppedAt(long offset, int leaderEpoch) {
        if (leaderEpoch == refusedInEpoch) {
            return false;
        }
        refusals = offset == refusedOffset ? refusals + 1 : 1;
        refusedOffset = offset;
        refusedInEpoch = leaderEpoch;
        return true;
    }

    /** Notes a leader's answer to a read at {@code offset}. */
    void answered(int leaderId, long offset, TrialReads.Answer answer, List<OffsetRange> damage) {
        if (answer instanceof TrialReads.Delivered sound) {
            for (OffsetRange range : damage) {
                if (sound.firstOffset() < range.toOffset() && sound.endOffset() >= range.toOffset()) {
                    holders.put(range, leaderId);
                } else if (offset == refusedOffset && range.contains(offset) && sound.endOffset() > range.toOffset()) {
                    skipped.add(range);
                }
            }
            if (offset == refusedOffset && sound.endOffset() > offset) {
                refusals = 0;
            }
        } else {
            damage.stream()
                    .filter(range -> range.toOffset() == offset + 1)
                    .forEach(range -> holders.remove(range, leaderId));
        }
    }

    /** @param runs tells if a broker is active and still has a replica */
    boolean isHeld(OffsetRange range, IntPredicate runs) {
        return holders.containsKey(range) && runs.test(holders.get(range));
    }

    /** True if another leader has skipped the range, or if the lead has had time to go round twice in vain. */
    boolean isLacked(OffsetRange range, int replicas) {
        return skipped.contains(range) || (refusals >= 2 * replicas && range.contains(refusedOffset));
    }

    void forget() {
        refusals = 0;
        skipped.clear();
        holders.clear();
    }
}
