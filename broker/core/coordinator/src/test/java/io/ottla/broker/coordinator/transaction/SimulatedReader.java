package io.ottla.broker.coordinator.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.coordinator.transaction.SimulatedPartition.Fetched;
import io.ottla.broker.coordinator.transaction.SimulatedPartition.Offered;
import io.ottla.broker.coordinator.transaction.SimulatedPartition.Written;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A consumer in {@link TransactionSimulation}. It reads the committed records of one partition, and remembers them.
 * The message of a failed check names the anomaly as Jepsen's Kafka workload does.
 */
final class SimulatedReader {
    private static final int ALL = Integer.MAX_VALUE;

    private final SimulatedPartition partition;
    private final List<Offered> seen = new ArrayList<>();
    private long position;

    SimulatedReader(SimulatedPartition partition) {
        this.partition = partition;
    }

    /** Reads some records, and checks that each is committed. */
    void poll(Random random) {
        read(1 + random.nextInt(8));
    }

    private void read(int count) {
        Fetched fetched = partition.fetch(position, count);
        for (Offered record : fetched.records()) {
            assertThat(record.offset()).as("nonmonotonic-poll").isGreaterThanOrEqualTo(position);
            assertThat(partition.outcomeAt(record.offset()))
                    .as("aborted or precommitted read of %s on %s", record, partition.name())
                    .isEqualTo(true);
        }
        assertThat(fetched.nextOffset()).as("nonmonotonic-poll").isGreaterThanOrEqualTo(position);
        seen.addAll(fetched.records());
        position = fetched.nextOffset();
    }

    /**
     * Reads the rest of the partition. Then checks that the consumer got each committed record once and in order, and
     * that a new consumer gets the same records. Called when all transactions have ended.
     */
    void checkWhenQuiet() {
        read(ALL);
        assertThat(seen.stream().map(Offered::record).toList())
                .as("poll-skip, unseen, lost-write or duplicate on %s", partition.name())
                .isEqualTo(partition.readCommitted());
        List<Offered> readAgain = partition.fetch(0, ALL).records();
        assertThat(seen).as("inconsistent-offsets on %s", partition.name()).isEqualTo(readAgain);
        List<Written> committed = partition.readCommitted();
        for (int i = 0; i < committed.size(); i++) {
            for (int j = i + 1; j < committed.size(); j++) {
                boolean same =
                        committed.get(i).transaction().equals(committed.get(j).transaction());
                if (same) {
                    assertThat(committed.get(j).value())
                            .as("nonmonotonic-send of %s on %s", committed.get(j), partition.name())
                            .isGreaterThan(committed.get(i).value());
                }
            }
        }
    }
}
