package io.ottla.controller.balance;

import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Relieves busy brokers by moving the replicas that they lead. The taker gives a replica back unless it has fewer, so the
 * counts of replicas stay even. The bytes stay even too, or {@link ReplicaSpread} would undo the move.
 */
final class TrafficSwaps {
    private static final int TAKERS_A_PARTITION_MAX = 3;

    /** A failed swap looks at all replicas of the taker, so a giver gives up after this many. */
    private static final int FAILURES_MAX = 48;

    private final List<BrokerDraft> brokers;
    private final TrafficLevels levels;
    private final Trial trial;
    /** The range of the open brokers' bytes. It only grows. */
    private final LongSummaryStatistics bytes;

    TrafficSwaps(List<BrokerDraft> brokers, TrafficLevels levels, Trial trial) {
        this.brokers = brokers;
        this.levels = levels;
        this.trial = trial;
        this.bytes = brokers.stream()
                .filter(BrokerDraft::isOpen)
                .mapToLong(BrokerDraft::bytes)
                .summaryStatistics();
    }

    void even() {
        BrokerDraft.busierThan(levels.high(), brokers).forEach(this::relieve);
    }

    private void relieve(BrokerDraft giver) {
        NavigableSet<BrokerDraft> takers = new TreeSet<>(BrokerDraft.LEAST_BUSY_FIRST);
        brokers.stream().filter(each -> each.isOpen() && !each.equals(giver)).forEach(takers::add);
        List<PartitionDraft> led = giver.ledHeaviestFirst();
        // A hot partition overloads any broker, so it stays, and the others leave.
        int next = !led.isEmpty() && led.getFirst().traffic() > levels.high() ? 1 : 0;
        int failures = 0;
        while (next < led.size() && failures < FAILURES_MAX && giver.traffic() > levels.goal()) {
            PartitionDraft partition = led.get(next++);
            for (BrokerDraft taker : leastBusy(takers, partition)) {
                takers.remove(taker);
                boolean hasMoved = swap(partition, taker);
                takers.add(taker);
                if (hasMoved) {
                    break;
                }
                failures++;
            }
        }
    }

    private static List<BrokerDraft> leastBusy(NavigableSet<BrokerDraft> takers, PartitionDraft partition) {
        BrokerDraft giver = partition.leader();
        return takers.stream()
                .takeWhile(taker -> taker.traffic() < giver.traffic())
                .filter(taker -> partition.mayMove(giver, taker))
                .limit(TAKERS_A_PARTITION_MAX)
                .toList();
    }

    private boolean swap(PartitionDraft partition, BrokerDraft taker) {
        BrokerDraft giver = partition.leader();
        if (taker.replicas() >= giver.replicas() || !helps(giver, taker, partition.traffic(), partition.bytes())) {
            Optional<PartitionDraft> returned = taker.candidates(each -> each.mayMove(taker, giver)
                            && each.trafficAt(taker) < partition.traffic() * 9 / 10
                            && helps(
                                    giver,
                                    taker,
                                    partition.traffic() - each.trafficAt(taker),
                                    partition.bytes() - each.bytes()))
                    .min(Comparator.comparingLong((PartitionDraft each) -> each.trafficAt(taker))
                            .thenComparingLong(PartitionDraft::bytes));
            if (returned.isEmpty()) {
                return false;
            }
            trial.move(returned.get(), /* giver= */ taker, /* taker= */ giver);
        }
        trial.move(partition, giver, taker);
        bytes.accept(giver.bytes());
        bytes.accept(taker.bytes());
        return true;
    }

    private boolean helps(BrokerDraft giver, BrokerDraft taker, long passedTraffic, long passedBytes) {
        long giverBytes = giver.bytes() - passedBytes;
        long takerBytes = taker.bytes() + passedBytes;
        long most = Math.max(bytes.getMax(), Math.max(giverBytes, takerBytes));
        long fewest = Math.min(bytes.getMin(), Math.min(giverBytes, takerBytes));
        boolean keepsBytesEven =
                (most == bytes.getMax() && fewest == bytes.getMin()) || !ReplicaSpread.callsForSwaps(most, fewest);
        return keepsBytesEven && levels.isWorthPassing(passedTraffic, giver.traffic() - taker.traffic());
    }
}
