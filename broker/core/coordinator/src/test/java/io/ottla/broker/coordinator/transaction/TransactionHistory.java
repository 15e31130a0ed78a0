package io.ottla.broker.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.ottla.broker.coordinator.transaction.SimulatedPartition.Written;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the transactions of a {@link TransactionSimulation} or {@link BrokerSimulation}. It compares the outcomes that
 * the clients were told with the records on the partitions.
 *
 * <p>In each transaction, a {@link SimulatedProducer} reads records, writes one result for each, and commits its new
 * offset. The value of a result is the offset of the record that was read.
 */
final class TransactionHistory {
    private final Map<String, Boolean> told = new HashMap<>();
    private final Map<String, Integer> beganAt = new HashMap<>();
    private long committedCount;

    /** Notes that a client begins a transaction at {@code position}, its group's committed offset. */
    void began(String transaction, int position) {
        beganAt.put(transaction, position);
    }

    /** Notes the outcome that a client was told. */
    void ended(String transaction, boolean committed) {
        told.put(transaction, committed);
        if (committed) {
            committedCount++;
        }
    }

    boolean isOver(String transaction) {
        return told.containsKey(transaction);
    }

    long committed() {
        return committedCount;
    }

    /**
     * Checks that all partitions and the client agree on the outcome of each transaction. Otherwise, consumers could
     * read aborted records (Adya's anomaly G1a). May be called at any time.
     */
    void check(List<? extends ObservedPartition> all) {
        Map<String, Boolean> outcomes = new HashMap<>(told);
        for (ObservedPartition partition : all) {
            for (int i = 0; i < partition.log().size(); i++) {
                Boolean outcome = partition.outcomes().get(i);
                if (outcome != null) {
                    String transaction = partition.log().get(i).transaction();
                    Boolean other = outcomes.putIfAbsent(transaction, outcome);
                    if (other != null && !other.equals(outcome)) {
                        fail("%s has two outcomes: %s has %s", transaction, partition.name(), outcome);
                    }
                }
            }
        }
    }

    /**
     * Checks that consumers see each result at most once, and only if its transaction is committed or being committed.
     * May be called at any time.
     */
    void checkOutputs(String transactionalId, List<? extends ObservedPartition> outputs, ObservedPartition offsets) {
        int positionAtMost = furthest(offsets);
        Set<Integer> seen = new HashSet<>();
        for (ObservedPartition partition : outputs) {
            for (Written record : partition.readCommitted()) {
                if (isOf(record, transactionalId) && !seen.add(record.value())) {
                    fail("%s on %s is a duplicate", record, partition.name());
                }
                if (isOf(record, transactionalId) && record.value() >= positionAtMost) {
                    fail(
                            "%s on %s is visible although the offset has reached only %d",
                            record, partition.name(), positionAtMost);
                }
            }
        }
    }

    /** The highest offset that was committed, or that an open transaction can still commit. */
    private static int furthest(ObservedPartition offsets) {
        int furthest = 0;
        for (int i = 0; i < offsets.log().size(); i++) {
            if (!Boolean.FALSE.equals(offsets.outcomes().get(i))) {
                furthest = Math.max(furthest, offsets.log().get(i).value());
            }
        }
        return furthest;
    }

    /**
     * Checks that each offset before {@code position}, the group's committed offset, has exactly one result. Called
     * when all transactions have ended.
     */
    void checkWhenQuiet(String transactionalId, List<? extends ObservedPartition> outputs, int position) {
        Map<Integer, Integer> counts = new TreeMap<>();
        for (ObservedPartition partition : outputs) {
            assertThat(partition.isStable())
                    .as("%s is stable", partition.name())
                    .isTrue();
            for (Written record : partition.readCommitted()) {
                if (isOf(record, transactionalId)) {
                    counts.merge(record.value(), 1, Integer::sum);
                }
            }
        }
        for (int value = 0; value < position; value++) {
            assertThat(counts.get(value))
                    .as("copies of the result of %s for %d", transactionalId, value)
                    .isEqualTo(1);
        }
        assertThat(counts).as("results of %s", transactionalId).hasSize(position);
    }

    /**
     * Checks that the committed transactions of a group form a chain: each begins at the offset that the previous one
     * committed. Otherwise, transactions could depend on each other in a circle (Adya's anomaly G1c). Called when all
     * transactions have ended.
     */
    void checkChain(ObservedPartition offsets) {
        int position = 0;
        for (Written record : offsets.readCommitted()) {
            assertThat(beganAt.get(record.transaction()))
                    .as(
                            "start offset of transaction %s, which has committed an offset to %s",
                            record.transaction(), offsets.name())
                    .isEqualTo(position);
            position = record.value();
        }
    }

    private static boolean isOf(Written record, String transactionalId) {
        return record.transaction().startsWith(transactionalId + "/");
    }
}
