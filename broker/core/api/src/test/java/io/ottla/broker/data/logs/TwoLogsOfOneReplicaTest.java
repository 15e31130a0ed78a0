package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.api.Requests;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica was moved away and back while its log directory was offline, so the next start finds two logs. */
class TwoLogsOfOneReplicaTest {
    private static final int SELF = SimulatedBroker.NODE_ID;
    private static final int OTHER = 2;

    private SimulatedBroker broker = SimulatedBroker.start(2);
    private final List<Uuid> dirIds = broker.logDirs;
    private final Uuid topicId = broker.createTopic("topic", 2);

    /** The topic has one partition in each log directory. */
    private int partition;

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theFormerLogIsSetAsideIfTheAssignedOneHasCaughtUp(int offlineDir) throws IOException {
        moveAwayAndBack(offlineDir, "a", "b", "c");

        startWith(replicated());

        assertThatFormerLogIsStray();
        assertThat(broker.partition("topic", partition).log().logEndOffset()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theFormerLogIsSetAsideDuringTheReassignment(int offlineDir) throws IOException {
        moveAwayAndBack(offlineDir, "a");

        startWith(replicated().addingReplicas(List.of(SELF)));

        assertThatFormerLogIsStray();
        assertThat(broker.partition("topic", partition).log().logEndOffset()).isOne();
    }

    @Test
    void aFormerLogWithMoreCommittedRecordsStopsTheStart() throws IOException {
        moveAwayAndBack(1, "a");
        assertThatStartIsRefused(replicated());
    }

    @Test
    void twoLogsOfTheLastReplicaInSyncStopTheStart() throws IOException {
        moveAwayAndBack(1, "a", "b", "c");
        assertThatStartIsRefused(replicated().isr(List.of(SELF)).leader(SELF));
    }

    @Test
    void twoLogsWithoutAnAssignedDirectoryStopTheStart() throws IOException {
        moveAwayAndBack(1, "a", "b", "c");
        assertThatStartIsRefused(replicated().directories(List.of(DirectoryIds.UNASSIGNED, DirectoryIds.UNASSIGNED)));
    }

    /** Leaves a stopped broker. The former log has two records. */
    private void moveAwayAndBack(int offlineDir, String... newValues) {
        partition = offlineDir;
        new Requests(broker).appendAll("topic", partition, "a", "b");
        broker.stop();
        broker = broker.startAgain(broker.disk.afterKill());
        broker.disk.inject((operation, path) ->
                path.startsWith(formerDir()) ? Optional.of(new IOException("unplugged")) : Optional.empty());
        for (int replica : List.of(OTHER, SELF)) {
            broker.apply(ledBy(replica).replicas(List.of(replica)).directories(List.of(DirectoryIds.UNASSIGNED)));
            broker.publishWithoutSettling();
            broker.settle();
        }
        new Requests(broker).appendAll("topic", partition, newValues);
        broker.stop();
    }

    private Path formerDir() {
        return SimulatedBroker.DIRS.get(partition);
    }

    private PartitionChangeRecord ledBy(int leader) {
        return new PartitionChangeRecord()
                .topicId(topicId)
                .partitionId(partition)
                .leader(leader)
                .isr(List.of(leader));
    }

    private PartitionChangeRecord replicated() {
        return ledBy(OTHER)
                .replicas(List.of(SELF, OTHER))
                .directories(List.of(dirIds.get(1 - partition), DirectoryIds.UNASSIGNED));
    }

    private void startWith(PartitionChangeRecord change) {
        broker.apply(change);
        broker = broker.startAgain(broker.disk.afterKill());
    }

    private void assertThatFormerLogIsStray() throws IOException {
        broker.opened.join();
        assertThat(broker.disk.list(formerDir()))
                .anyMatch(name -> name.endsWith("-stray"))
                .doesNotContain("topic-" + partition);
    }

    private void assertThatStartIsRefused(PartitionChangeRecord change) throws IOException {
        startWith(change);
        assertThatThrownBy(broker.opened::join).hasMessageContaining("/data/a and /data/b hold the partition");
        for (Path dir : SimulatedBroker.DIRS) {
            assertThat(broker.disk.list(dir)).contains("topic-" + partition);
        }
    }
}
