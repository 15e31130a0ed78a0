package io.ottla.controller.balance;

import java.util.List;
import java.util.Optional;

/** Relieves busy brokers by making followers the preferred leaders. No step makes the busiest broker busier. */
final class Handovers {
    /** In each round, traffic gets one broker further from where it was. */
    private static final int ROUNDS_MAX = 50;

    /** An exchange looks at all partitions of a broker, so it is tried only for the heaviest few. */
    private static final int EXCHANGES_MAX = 8;

    private final List<BrokerDraft> brokers;
    private final TrafficLevels levels;
    private final Trial trial;

    Handovers(List<BrokerDraft> brokers, TrafficLevels levels, Trial trial) {
        this.brokers = brokers;
        this.levels = levels;
        this.trial = trial;
    }

    void even() {
        int changes = -1;
        for (int round = 0; round < ROUNDS_MAX && trial.size() > changes; round++) {
            changes = trial.size();
            for (BrokerDraft giver : BrokerDraft.busierThan(levels.goal(), brokers)) {
                // A taker that passes the goal has to hand partitions on, so those with room come first.
                shed(giver, levels.goal());
                shed(giver, Long.MAX_VALUE);
            }
            if (trial.size() == changes) {
                BrokerDraft.busierThan(levels.high(), brokers).forEach(this::exchange);
            }
        }
    }

    /** Hands partitions to their least busy followers, as long as the giver is above the goal. */
    private void shed(BrokerDraft giver, long takerTrafficMax) {
        for (PartitionDraft partition : giver.ledHeaviestFirst()) {
            if (giver.traffic() <= levels.goal()) {
                return;
            }
            Optional<BrokerDraft> taker = partition.openFollowers().min(BrokerDraft.LEAST_BUSY_FIRST);
            if (taker.isPresent()
                    && taker.get().traffic() + partition.traffic() <= takerTrafficMax
                    && levels.isWorthPassing(
                            partition.traffic(), giver.traffic() - taker.get().traffic())) {
                trial.prefer(partition, taker.get());
            }
        }
    }

    /**
     * Hands over a partition that is too heavy for its follower, which then sheds lighter ones. For example, brokers with
     * 22 + 22 and 14 + 14 end with 22 + 14 each.
     */
    private void exchange(BrokerDraft giver) {
        List<PartitionDraft> heaviest = giver.ledHeaviestFirst().stream()
                .limit(EXCHANGES_MAX)
                .filter(partition -> !levels.isNegligible(partition.traffic()))
                .toList();
        for (PartitionDraft partition : heaviest) {
            long limit = giver.traffic() - partition.traffic() / 10;
            for (BrokerDraft taker : partition.openFollowers().toList()) {
                int start = trial.size();
                trial.prefer(partition, taker);
                shed(taker, limit);
                if (taker.traffic() <= limit) {
                    return;
                }
                trial.takeBackTo(start);
            }
        }
    }
}
