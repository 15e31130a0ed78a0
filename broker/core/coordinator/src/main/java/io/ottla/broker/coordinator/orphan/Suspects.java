package io.ottla.broker.coordinator.orphan;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The open transactions of one shard, and for how long no coordinator has claimed them. Owned by the shard. */
final class Suspects {

    private Map<OpenTransaction, Standing> all = new LinkedHashMap<>();

    /** Those whose producers have gone on to a later transaction, and when that was first seen. */
    private final Map<OpenTransaction, Long> leftBehindMs = new LinkedHashMap<>();

    /** @param claimedMs when the transaction was first seen, or last claimed */
    private record Standing(long claimedMs, boolean isDisowned) {}

    /** Notes the transactions that are open now, and forgets the others. */
    void see(Collection<OpenTransaction> open, long steadyMs) {
        Map<OpenTransaction, Standing> before = all;
        all = new LinkedHashMap<>();
        open.forEach(one -> all.put(one, before.getOrDefault(one, new Standing(steadyMs, false))));
        leftBehindMs.keySet().retainAll(all.keySet());
    }

    /** Notes that the producer has gone on to a later transaction. Returns when that was first seen. */
    long leftBehind(OpenTransaction transaction, long steadyMs) {
        all.putIfAbsent(transaction, new Standing(steadyMs, false));
        return leftBehindMs.computeIfAbsent(transaction, first -> steadyMs);
    }

    List<OpenTransaction> allLeftBehind() {
        return List.copyOf(leftBehindMs.keySet());
    }

    /** The transactions without a claim for at least {@code ageMs}. */
    List<OpenTransaction> unclaimedFor(long ageMs, long steadyMs) {
        return all.keySet().stream()
                .filter(one -> steadyMs - all.get(one).claimedMs() >= ageMs)
                .toList();
    }

    /** True if no marker can be on its way. */
    boolean isDisowned(OpenTransaction transaction) {
        return leftBehindMs.containsKey(transaction) || all.get(transaction).isDisowned();
    }

    void judged(OpenTransaction transaction, Verdict verdict, long steadyMs) {
        all.computeIfPresent(transaction, (same, standing) -> switch (verdict) {
            case CLAIMED -> new Standing(steadyMs, false);
            case DISOWNED -> new Standing(standing.claimedMs(), true);
            case UNSURE, COMMIT, ABORT, UNKNOWN -> standing;
        });
    }
}
