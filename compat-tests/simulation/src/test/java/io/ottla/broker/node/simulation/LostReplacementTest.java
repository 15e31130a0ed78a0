package io.ottla.broker.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.batch.RecordBatch;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Node 3 has compacted the old value of a key away. While it is down, an unclean election loses the new value. The new
 * leader, node 2, has only the old one.
 */
@Tag("full")
class LostReplacementTest {
    private static final String KEY = "replaced";
    private static final long OLD_VALUE_OFFSET = 1;
    private static final long NEW_VALUE_OFFSET = 10;

    private final ScriptedPartition partition = new ScriptedPartition(1);
    private final SimulatedCluster cluster = partition.cluster;

    @AfterEach
    void close() {
        partition.close();
    }

    private void leave(int node) {
        cluster.host(node).kill();
        partition.await(
                "the node is out of sync", () -> !partition.state().isr().contains(node));
    }

    private void replaceValueWithoutSecond() {
        KeyedWriter.COMPACTED.forEach(partition::configure);
        partition.configure("min.insync.replicas", "1");
        partition.fill(1);
        partition.append(partition.batch(KEY));
        partition.fill(8);
        leave(2);
        replaceValueAt(OLD_VALUE_OFFSET);
    }

    private void replaceValueAt(long offset) {
        partition.append(partition.batch(KEY));
        partition.await("the old value is gone", () -> {
            partition.fill(3);
            cluster.run(500);
            return !partition.offsets(3).contains(offset);
        });
    }

    private void electSecond() {
        cluster.network().block(2, 1);
        partition.start(2);
        leave(3);
        partition.configure("unclean.leader.election.enable", "true");
        Path folder = partition.log(1).folder();
        cluster.log().expectFindings();
        partition.restart(1, () -> partition.files(1).delete(folder));
        cluster.network().mend();
        partition.await("the shorter log leads", () -> partition.state().leader() == 2);
        partition.configure("unclean.leader.election.enable", "false");
    }

    @Test
    void theFollowerGetsTheOldValueBackAndSavesOnlyTheLostRecords() {
        replaceValueWithoutSecond();
        electSecond();

        partition.start(3);
        partition.awaitSound();

        assertThat(partition.offsets(3)).contains(OLD_VALUE_OFFSET).isEqualTo(partition.offsets(2));
        assertThat(partition.log(3).cuts().files())
                .isNotEmpty()
                .allMatch(file -> file.firstOffset() >= NEW_VALUE_OFFSET);
    }

    @Test
    void aFollowerThatKeepsNoRecordIsRebuiltToo() {
        KeyedWriter.COMPACTED.forEach(partition::configure);
        partition.configure("min.insync.replicas", "1");
        partition.append(partition.batch(KEY));
        leave(2);
        replaceValueAt(0);
        electSecond();

        partition.start(3);
        partition.awaitSound();
        partition.fill(1);
        partition.restart(3, () -> {});
        partition.awaitSound();

        assertThat(partition.offsets(3)).containsExactly(0L, 1L);
    }

    @Test
    void theFollowerSavesTheRecordsOfAHoleThatItCannotRepair() {
        KeyedWriter.COMPACTED.forEach(partition::configure);
        partition.configure("min.insync.replicas", "1");
        partition.configure("delete.retention.ms", "86400000");
        partition.fill(4);
        partition.append(partition.batch(KEY));
        partition.fill(5);
        leave(2);
        replaceValueAt(4);
        partition.lose(2, 1);
        electSecond();
        partition.configure("unclean.leader.election.enable", "true");

        partition.start(3);
        partition.await(
                "the rebuild has passed the hole", () -> !partition.offsets(3).contains(5L));

        Path folder = partition.log(3).folder();
        assertThat(partition.log(3).cuts().files())
                .filteredOn(file -> file.firstOffset() < NEW_VALUE_OFFSET)
                .flatMap(file -> partition.files(3).batches(folder.resolve(file.name())))
                .extracting(RecordBatch::baseOffset)
                .containsExactly(3L, 5L);
    }

    @Test
    void theFollowerRepairsADamagedLeaderFirst() {
        replaceValueWithoutSecond();
        partition.flip(2, 1);
        electSecond();

        partition.start(3);
        partition.awaitSound();

        assertThat(ScriptedPartition.ALL)
                .allMatch(node -> partition.offsets(node).containsAll(List.of(OLD_VALUE_OFFSET, 3L)));
    }
}
