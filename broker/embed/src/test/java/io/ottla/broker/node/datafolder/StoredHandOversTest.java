package io.ottla.broker.node.datafolder;

import static io.ottla.broker.cluster.AbsentReplicaSample.METADATA_LOG;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.cluster.AbsentReplicaSample;
import io.ottla.broker.config.Settings;
import io.ottla.controller.image.AutoMinInSync;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ControllerRegistration;
import io.ottla.controller.image.HandOver;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import io.ottla.testkit.StoredFolders;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what release 2.0.0 adds to the metadata log of a cluster: features in registrations, and requests for hand-overs.
 * A preferred election gives the lead to broker 2, and a reassignment then removes that replica. {@link #main} made the
 * sample, and it is never made anew.
 */
class StoredHandOversTest {
    private static final int CONTROLLER_ID = 7;
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @TempDir
    private Path folder;

    /** Writes a sample. The arguments are an empty folder, and the file to write. */
    public static void main(String[] arguments) throws Exception {
        Path folder = Path.of(arguments[0]);
        int port = FreePorts.pick();
        try (Ottla _ = Ottla.start(node(CONTROLLER_ID, "controller", port)
                        .data(folder)
                        .set("listeners", "CONTROLLER://127.0.0.1:" + port)
                        .build());
                Ottla first = startBroker(1, port);
                Ottla _ = startBroker(2, port);
                Admin admin = Admin.create(Map.of("bootstrap.servers", first.bootstrapServers()))) {
            admin.createTopics(List.of(new NewTopic(ORDERS.topic(), Map.of(0, List.of(1, 2)))))
                    .all()
                    .get();
            reassign(admin, List.of(2, 1));
            admin.electLeaders(ElectionType.PREFERRED, Set.of(ORDERS)).all().get();
            Await.until(() -> ordersIn(folder).orElseThrow().leader() == 2);
            reassign(admin, List.of(1));
            Await.until(() -> ordersIn(folder).orElseThrow().leader() == 1);
            Await.until(() ->
                    AbsentReplicaSample.imageIn(folder).nodes().controllers().containsKey(CONTROLLER_ID));
        }
        StoredFolders.pack(folder.resolve(METADATA_LOG), Path.of(arguments[1]));
    }

    private static Settings.Builder node(int id, String role, int controllerPort) {
        return Settings.builder()
                .newClusterId("c3RvcmVkLWxlYWRzLTIuMA")
                .set("ottla.defaults", "ottla")
                .set("node.id", Integer.toString(id))
                .set("process.roles", role)
                .set("controller.listener.names", "CONTROLLER")
                .set("controller.quorum.voters", CONTROLLER_ID + "@127.0.0.1:" + controllerPort);
    }

    private static Ottla startBroker(int id, int controllerPort) {
        return Ottla.start(node(id, "broker", controllerPort)
                .temporaryData()
                .set("listeners", "PLAINTEXT://127.0.0.1:" + FreePorts.pick())
                .build());
    }

    private static void reassign(Admin admin, List<Integer> replicas) throws Exception {
        admin.alterPartitionReassignments(Map.of(ORDERS, Optional.of(new NewPartitionReassignment(replicas))))
                .all()
                .get();
    }

    private static Optional<PartitionRegistration> ordersIn(Path folder) throws IOException {
        return Optional.ofNullable(AbsentReplicaSample.imageIn(folder).topics().topic(ORDERS.topic()))
                .map(topic -> topic.partition(0));
    }

    @BeforeEach
    void unpack() throws IOException {
        StoredFolders.unpack(
                getClass().getResourceAsStream("/datafolder/metadata-2.0.0.zip"), folder.resolve(METADATA_LOG));
    }

    @Test
    void theBrokersPauseForHandOversAndRaiseTheMinimumInSync() throws IOException {
        var image = AbsentReplicaSample.imageIn(folder);

        assertThat(image.nodes().allBrokers())
                .hasSize(2)
                .allMatch(BrokerRegistration::pausesForHandOvers, "pauses for hand-overs");
        assertThat(AutoMinInSync.isOn(image)).isTrue();
    }

    @Test
    void theControllerIsNoBroker() throws IOException {
        assertThat(AbsentReplicaSample.imageIn(folder)
                        .nodes()
                        .controllers()
                        .get(CONTROLLER_ID)
                        .features())
                .containsKey(ControllerRegistration.NO_BROKER_FEATURE);
    }

    /** The next change ends a request. So this test reads the log as a stop after each batch would leave it. */
    @Test
    void eachRequestReachesItsLeader() throws IOException {
        Path segment = AbsentReplicaSample.filesIn(folder, ".log").getFirst();
        byte[] log = Files.readAllBytes(segment);
        List<String> requests = new ArrayList<>();
        for (int end = 0; end < log.length; ) {
            end += RecordBatch.at(ByteBuffer.wrap(log), end).sizeInBytes();
            Files.write(segment, Arrays.copyOf(log, end));
            ordersIn(folder)
                    .filter(partition -> partition.handOver() != HandOver.NONE)
                    .ifPresent(partition -> requests.add(partition.handOver() + " to " + partition.leader()));
        }

        assertThat(requests.stream().distinct())
                .containsExactly(HandOver.NEXT_LEADER + " to 1", HandOver.END_OF_MOVE + " to 2");
    }
}
