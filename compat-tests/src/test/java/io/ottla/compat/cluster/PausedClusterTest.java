package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.ProcessCluster;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.MemberDescription;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Stops all processes of a cluster for longer than the sessions of brokers and of a consumer. Afterwards, no node blames
 * anybody for the silence. Kafka does not promise this.
 */
@Tag("long")
class PausedClusterTest {
    private static final Duration PAUSE = Duration.ofSeconds(12);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String API_VERSIONS_FRAME = "0000000a0012000000000001ffff";

    @TempDir
    private Path folder;

    @Test
    void theActiveControllerAndTheMembersOfAGroupStay() throws Exception {
        try (ProcessCluster cluster = Clusters.ofThree(folder).start();
                Admin admin = cluster.admin();
                KafkaConsumer<byte[], byte[]> consumer = consumer(cluster)) {
            Topics.create(admin, new NewTopic("before", 3, (short) 3));
            consumer.subscribe(List.of("before"));
            Await.until(
                    PATIENCE,
                    () -> "an assignment",
                    () -> consumer.poll(Duration.ofMillis(100)).isEmpty()
                            && !consumer.assignment().isEmpty());
            long epoch = quorumEpoch(admin);

            pause(cluster.nodes());
            Topics.create(admin, new NewTopic("after", 3, (short) 3));

            assertThat(Clients.ask(() -> admin.describeConsumerGroups(List.of("group"))
                                    .all())
                            .get("group")
                            .members())
                    .extracting(MemberDescription::consumerId)
                    .containsExactly(consumer.groupMetadata().memberId());
            assertThat(quorumEpoch(admin)).isEqualTo(epoch);
        }
    }

    @Test
    void aConnectionDoesNotBecomeIdle() throws Exception {
        TargetSettings settings = TargetSettings.in(folder).with("connections.max.idle.ms", "10000");
        try (Target node = TargetKind.OTTLA.create(settings)) {
            node.start();
            try (Socket socket = new Socket(settings.host(), settings.port())) {
                socket.getOutputStream().write(HexFormat.of().parseHex(API_VERSIONS_FRAME));
                DataInputStream in = new DataInputStream(socket.getInputStream());
                in.skipNBytes(in.readInt());

                pause(List.of(node));

                socket.setSoTimeout(1_000);
                assertThatThrownBy(in::read).as("still open").isInstanceOf(SocketTimeoutException.class);
            }
        }
    }

    private static void pause(List<Target> nodes) throws IOException, InterruptedException {
        for (Target node : nodes) {
            node.signal("STOP");
        }
        Thread.sleep(PAUSE);
        for (Target node : nodes) {
            node.signal("CONT");
        }
    }

    private static long quorumEpoch(Admin admin) {
        return Clients.ask(() -> admin.describeMetadataQuorum().quorumInfo()).leaderEpoch();
    }

    private static KafkaConsumer<byte[], byte[]> consumer(ProcessCluster cluster) {
        Map<String, Object> settings = new HashMap<>(cluster.connection());
        settings.putAll(Map.of("group.id", "group", "session.timeout.ms", 10_000, "heartbeat.interval.ms", 500));
        return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
    }
}
