package io.ottla.broker.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.RangeAssignor;
import org.apache.kafka.clients.consumer.RoundRobinAssignor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code ottla status} names each refusal with the facts that its remedy needs, and blames no healthy client. */
@Tag("full")
@Timeout(180)
class StatusOfRefusalsTest {
    private static final String ANY_DISK = "--ignore=disk-fills";

    private MirrorSites.Site site;

    private void start(Map<String, String> settings) throws Exception {
        site = new MirrorSites.Site(settings, Map.of());
        site.create("orders", Map.of("max.message.bytes", "3000"));
    }

    @AfterEach
    void stop() {
        site.close();
    }

    private String status(String... options) {
        List<String> all = new ArrayList<>(List.of(options));
        all.add(ANY_DISK);
        return StatusRun.of(site.broker.bootstrapServers(), all.toArray(String[]::new))
                .output();
    }

    /** Sends some bytes, and waits until the port has responded and closed the connection. */
    private static void send(int port, String bytes) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write(bytes.getBytes(ISO_8859_1));
            socket.shutdownOutput();
            byte[] unused = socket.getInputStream().readAllBytes();
        }
    }

    private KafkaConsumer<String, String> member(Class<?> assignor) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", site.broker.bootstrapServers(),
                "group.id", "mixed",
                "partition.assignment.strategy", assignor.getName());
        var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of("orders"));
        return consumer;
    }

    @Test
    void aRefusedMemberLearnsTheAssignorsOfItsGroup() throws Exception {
        start(Map.of());
        try (var first = member(RangeAssignor.class);
                var second = member(RoundRobinAssignor.class)) {
            Await.until(() -> first.poll(Duration.ofMillis(20)).isEmpty()
                    && !first.assignment().isEmpty());
            assertThatThrownBy(() -> second.poll(Duration.ofMinutes(1)))
                    .isInstanceOf(InconsistentGroupProtocolException.class);

            assertThat(status())
                    .contains("the group has the protocol consumer and the assignors [range]", "[roundrobin]");
        }
    }

    @Test
    void tlsAtAPlainPortIsNamedAlthoughItsFirstBytesAreAnAllowedSize() throws Exception {
        start(Map.of("socket.request.max.bytes", "500000000"));

        send(site.broker.endpoints().getFirst().port(), "\26\3\1\1\100\1\0\1\74\3\3");

        assertThat(status()).contains("it uses TLS, but the listener does not");
    }

    @Test
    void aProducerThatSplitsABatchHasNoProblem() throws Exception {
        start(Map.of());
        List<Future<?>> sent = new ArrayList<>();
        try (var producer = site.producer(Map.of("linger.ms", 60_000))) {
            for (int i = 0; i < 4; i++) {
                sent.add(producer.send(new ProducerRecord<>("orders", "x".repeat(1_000))));
            }
        }

        assertThat(sent).allSatisfy(each -> assertThat(each).succeedsWithin(Duration.ZERO));
        assertThat(status()).contains("All is well");
    }

    @Test
    void aSingleRecordThatIsTooLargeIsNamed() throws Exception {
        start(Map.of());

        assertThatThrownBy(() -> site.send("orders", "x".repeat(2_000))).isInstanceOf(ExecutionException.class);

        assertThat(status()).contains("its batch of records is too large", "topic \"orders\"");
    }

    @Test
    void refusalsAtHttpPortsAreNamed() throws Exception {
        List<Integer> ports = FreePorts.pick(3);
        start(Map.of(
                "ottla.schemas.listener", "127.0.0.1:" + ports.get(0),
                "ottla.console.listener", "127.0.0.1:" + ports.get(1),
                "ottla.metrics.listener", "127.0.0.1:" + ports.get(2)));
        send(ports.get(0), "GET /subjects/unknown/versions HTTP/1.0\r\n\r\n");
        send(ports.get(1), "POST /api/topics HTTP/1.0\r\n\r\n");
        assertThat(status()).contains("All is well");

        send(
                ports.get(0),
                "POST /subjects/a/versions HTTP/1.0\r\nUser-Agent: curl/8\r\nContent-Type: text/plain\r\n\r\n");
        send(ports.get(1), "GET / HTTP/1.0\r\nHost: proxy.example\r\n\r\n");
        send(ports.get(2), "\0\0\0\17\0\22\0\0");

        assertThat(status())
                .contains("on listener schema registry", "curl/8", "Content-Type: application/json")
                .contains("on listener console", "add proxy.example to ottla.http.host.names")
                .contains("on listener metrics", "this port speaks HTTP");
    }

    @Test
    void aRefusalAtADedicatedControllerIsNamed() throws Exception {
        int port = FreePorts.pick();
        String clusterId = "bG9zdC1jbHVzdGVyLWlkLQ";
        String voters = "7@127.0.0.1:" + port;
        try (Ottla unused = Ottla.start(Settings.builder()
                .temporaryData()
                .newClusterId(clusterId)
                .set("node.id", "7")
                .set("process.roles", "controller")
                .set("controller.quorum.voters", voters)
                .set("listeners", "CONTROLLER://127.0.0.1:" + port)
                .build())) {
            start(Map.of(
                    MirrorSites.Site.CLUSTER_ID,
                    clusterId,
                    "process.roles",
                    "broker",
                    "controller.listener.names",
                    "CONTROLLER",
                    "controller.quorum.voters",
                    voters));

            send(port, "GET / HTTP/1.0\r\n\r\n");

            assertThat(status()).contains("it does not speak Kafka's protocol", "on controller 7");
            assertThat(status("--json")).contains("other-protocol");
            site.close();
        }
    }

    @Test
    void aGroupWithoutMembersIsNoClientWithProblems() throws Exception {
        start(Map.of());
        site.send("orders", "read", "missed", "missed too");
        site.commit("abandoned", "orders", new OffsetAndMetadata(1));

        site.admin
                .deleteRecords(Map.of(new TopicPartition("orders", 0), RecordsToDelete.beforeOffset(3)))
                .all()
                .get();

        assertThat(status()).contains("records-missed").doesNotContain("clients have problems", "All is well");
    }
}
