package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Requests;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.OffsetCheckpoint;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** In a cluster with nodes of Kafka, a topic may be tiered. This broker keeps its replicas of it offline. */
class TieredReplicasTest {
    private static final String TIERED = "remote.storage.enable";

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final List<Assignment> reported = new ArrayList<>();

    @Test
    void aNewReplicaGetsNoLog() {
        broker.service.reportMisplaced(reported::addAll);
        Uuid id = broker.createTopic("tiered", 1, TIERED, "true");

        assertOffline(broker, id);
        assertThat(broker.dirs.dirOf(new TopicPartition("tiered", 0))).isEmpty();
    }

    @Test
    void aReplicaGoesOfflineWhenTieringIsTurnedOn() {
        Uuid id = broker.createTopic("tiered", 1);
        broker.createTopic("plain", 1, TIERED, "false");
        broker.service.reportMisplaced(reported::addAll);

        broker.setConfig("tiered", TIERED, "true");

        assertOffline(broker, id);
        assertThat(broker.partition("plain", 0)).isNotNull();
    }

    @Test
    void aStartLeavesTheLogAndItsStartOffsetAlone() throws IOException {
        Uuid id = broker.createTopic("tiered", 1, "internal.segment.bytes", "100");
        new Requests(broker).appendAll("tiered", 0, "remote", "local");
        Path log = broker.partition("tiered", 0).log().folder();
        broker.setConfig("tiered", TIERED, "true");
        broker.stop();
        SimulatedDisk left = broker.disk.afterKill();
        assertThat(left.delete(log.resolve("00000000000000000000.log"))).isTrue();
        List<String> files = left.list(log);

        SimulatedBroker back = broker.startAgain(left);
        back.service.reportMisplaced(reported::addAll);
        assertOffline(back, id);
        back.stop();

        assertThat(left.list(log)).isEqualTo(files);
        for (LogDir dir : back.dirs.online()) {
            assertThat(dir.read(OffsetCheckpoint.LOG_START_OFFSET)).doesNotContainValue(1L);
        }
    }

    @Test
    void aRestartAfterTieringIsTurnedOffServesTheRecords() {
        broker.createTopic("tiered", 1);
        new Requests(broker).appendAll("tiered", 0, "a", "b");
        broker.setConfig("tiered", TIERED, "true");
        broker.setConfig("tiered", TIERED, "false");
        broker.stop();

        SimulatedBroker back = broker.startAgain(broker.disk.afterKill());

        assertThat(back.partition("tiered", 0).log().logEndOffset()).isEqualTo(2);
    }

    @Test
    void theNameOfADeletedTieredTopicCanBeUsedAgain() {
        Uuid id = broker.createTopic("tiered", 1);
        new Requests(broker).appendAll("tiered", 0, "old");
        broker.setConfig("tiered", TIERED, "true");
        broker.deleteTopic(id);

        broker.createTopic("tiered", 1);

        assertThat(broker.partition("tiered", 0).log().logEndOffset()).isZero();
    }

    private void assertOffline(SimulatedBroker host, Uuid id) {
        assertThat(new Requests(host).read("tiered", 0, 0).errorCode()).isEqualTo(ErrorCode.KAFKA_STORAGE_ERROR.code());
        assertThat(reported).endsWith(new Assignment(DirectoryIds.LOST, id, 0));
    }
}
