package io.ottla.controller.balance;

import java.util.Comparator;
import java.util.List;

/**
 * Evens out the brokers' traffic: first by other leaders, which copies nothing, and then by moves of replicas. Each of
 * the two attempts is taken back unless it clearly relieves a broker.
 */
final class TrafficSpread {
    private final List<BrokerDraft> brokers;
    private final TrafficLevels levels;
    private final Trial trial = new Trial();

    TrafficSpread(List<BrokerDraft> brokers, TrafficLevels levels) {
        this.brokers = brokers;
        this.levels = levels;
    }

    /** Returns true after any change. */
    boolean even() {
        Handovers handovers = new Handovers(brokers, levels, trial);
        boolean hasNewLeaders = attempt(handovers::even);
        boolean hasMoved = attempt(() -> {
            handovers.even();
            new TrafficSwaps(brokers, levels, trial).even();
            handovers.even();
        });
        return hasNewLeaders || hasMoved;
    }

    /** Compares the brokers by rank and not by id, since a hot partition that only changes its broker is no relief. */
    private boolean attempt(Runnable changes) {
        List<Long> before = highestFirst();
        if (before.getFirst() <= levels.high()) {
            return false;
        }
        int start = trial.size();
        changes.run();
        List<Long> after = highestFirst();
        for (int rank = 0; rank < before.size() && before.get(rank) > levels.high(); rank++) {
            if (before.get(rank) - after.get(rank) >= levels.gainMin()) {
                return true;
            }
        }
        trial.takeBackTo(start);
        return false;
    }

    private List<Long> highestFirst() {
        return brokers.stream()
                .map(BrokerDraft::traffic)
                .sorted(Comparator.reverseOrder())
                .toList();
    }
}
