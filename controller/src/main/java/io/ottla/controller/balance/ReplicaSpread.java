package io.ottla.controller.balance;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.ToLongFunction;

/** Evens out the brokers' numbers of replicas by moves, and then their bytes by swaps. */
final class ReplicaSpread {
    /** Swaps begin at a wider gap than they end, so that growing logs do not call for new ones at once. */
    private static final double GAP_SHARE_TO_BEGIN = 0.2;

    private static final double GAP_SHARE_TO_END = 0.1;
    /** The gap between small brokers is measured against this size. */
    private static final long BROKER_BYTES_MIN = 5_000_000_000L;

    private final List<BrokerDraft> brokers;

    ReplicaSpread(List<BrokerDraft> brokers) {
        this.brokers = brokers;
    }

    /** Returns true after any change. */
    boolean even() {
        boolean hasChanged = false;
        while (pass(BrokerDraft::replicas, ReplicaSpread::move) || evenBytes()) {
            hasChanged = true;
        }
        return hasChanged;
    }

    /** Tells if two brokers with these bytes would begin to swap replicas. */
    static boolean callsForSwaps(long moreBytes, long fewerBytes) {
        return isWider(moreBytes, fewerBytes, GAP_SHARE_TO_BEGIN);
    }

    private static boolean isWider(long moreBytes, long fewerBytes, double gapShare) {
        return moreBytes - fewerBytes > gapShare * Math.max(moreBytes, BROKER_BYTES_MIN);
    }

    /** Moves replicas only to these brokers, and only from the others. */
    void fill(Set<Integer> ids) {
        boolean hasChanged;
        do {
            hasChanged = pass(
                    BrokerDraft::replicas,
                    (from, to) -> !ids.contains(from.id()) && ids.contains(to.id()) && move(from, to));
        } while (hasChanged);
    }

    private boolean evenBytes() {
        boolean hasBegun = swapAbove(GAP_SHARE_TO_BEGIN);
        if (hasBegun) {
            swapAbove(GAP_SHARE_TO_END);
        }
        return hasBegun;
    }

    private boolean swapAbove(double gapShare) {
        ByteSwaps swaps = new ByteSwaps();
        return pass(
                BrokerDraft::bytes, (from, to) -> isWider(from.bytes(), to.bytes(), gapShare) && swaps.swap(from, to));
    }

    /** Lets the fullest broker give to the emptiest, until each pair has failed once. Returns true after any change. */
    private boolean pass(ToLongFunction<BrokerDraft> load, BiPredicate<BrokerDraft, BrokerDraft> give) {
        Comparator<BrokerDraft> byLoad = Comparator.comparingLong(load);
        Map<BrokerDraft, List<BrokerDraft>> takers = new LinkedHashMap<>();
        brokers.forEach(broker -> takers.put(broker, new ArrayList<>(brokers)));
        boolean hasChanged = false;
        while (!takers.isEmpty()) {
            BrokerDraft from = Collections.max(takers.keySet(), byLoad);
            BrokerDraft to = Collections.min(takers.get(from), byLoad);
            if (byLoad.compare(from, to) == 0) {
                takers.remove(from);
            } else if (give.test(from, to)) {
                hasChanged = true;
            } else {
                takers.get(from).remove(to);
            }
        }
        return hasChanged;
    }

    /** Prefers a replica that moves anyway, then a topic that the taker lacks, then a size that evens out the bytes. */
    private static boolean move(BrokerDraft from, BrokerDraft to) {
        int gap = from.replicas() - to.replicas();
        if (gap < 2 || !to.isOpen() || !from.mayGiveToRackOf(to)) {
            return false;
        }
        long idealBytes = (from.bytes() - to.bytes()) / gap;
        Optional<PartitionDraft> best = from.candidates(each -> each.mayMoveWithTraffic(from, to))
                .min(Comparator.comparing((PartitionDraft each) -> each.wasOn(from) && !each.wasOn(to))
                        .thenComparingInt(
                                each -> Math.max(-2, to.replicasOf(each.topic()) - from.replicasOf(each.topic())))
                        .thenComparingLong(each -> Math.abs(each.bytes() - idealBytes)));
        best.ifPresent(partition -> partition.move(from, to));
        return best.isPresent();
    }
}
