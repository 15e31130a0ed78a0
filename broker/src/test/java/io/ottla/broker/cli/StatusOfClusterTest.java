package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code ottla status} follows three nodes through faults and restarts. */
@Tag("full")
@Timeout(240)
class StatusOfClusterTest {
    /** The disk of the machine that runs the tests may be nearly full. */
    private static final String ANY_DISK = "--ignore=disk-fills";

    private static void create(OttlaCluster cluster, NewTopic... topics) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            admin.createTopics(List.of(topics)).all().get();
        }
    }

    @Test
    void aDeadNodeIsNamedAndThePrintedCommandAddsReplicas() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(3)) {
            String servers = cluster.bootstrapServers();
            create(
                    cluster,
                    new NewTopic("alone", Map.of(0, List.of(3))).configs(Map.of("min.insync.replicas", "1")),
                    new NewTopic("shared", 1, (short) 3));
            StatusRun.until(1, "no-spare-replica", servers, "--may-stop=3", "--wait");

            cluster.control().broker(3).kill();
            assertThat(StatusRun.until(2, "BAD broker-down", servers))
                    .startsWith("BAD: 1 partition without a leader")
                    .contains("This concerns alone-0. Broker 3 is down.", "no process accepts connections");
            StatusRun.until(1, "This concerns shared-0. Broker 3 is down.", servers, "--may-stop=1");

            cluster.control().broker(3).restore();
            String command = StatusRun.until(1, "WARNING: 1 topic with a single replica", servers, ANY_DISK)
                    .lines()
                    .filter(line -> line.startsWith("    ottla "))
                    .findFirst()
                    .orElseThrow();
            PrintStream unread = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
            assertThat(new BalanceProgram(unread, unread)
                            .run(command.replace("    ottla ", "").split(" ", -1)))
                    .isZero();
            assertThat(StatusRun.until(0, "All is well: 3 brokers, 2 topics, 0 groups", servers, ANY_DISK))
                    .doesNotContain("Not seen");
        }
    }

    @Test
    void aNodeThatHangsIsNamedEvenIfItIsAskedFirst() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(3)) {
            cluster.control().broker(1).isolate();

            assertThat(StatusRun.until(2, "no answer comes in time", cluster.bootstrapServers(), "--json"))
                    .startsWith("{\"level\":\"bad\"")
                    .contains("\"node\":1");
        }
    }

    @Test
    void aRollingRestartByMayStopRefusesNoWrite() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(3);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            String servers = cluster.bootstrapServers();
            create(cluster, new NewTopic("t", 3, (short) 3));
            AtomicBoolean isOver = new AtomicBoolean();
            Future<Set<String>> errors = threads.submit(() -> writeUntil(isOver, servers));
            try {
                for (int id = 1; id <= 3; id++) {
                    StatusRun.until(0, "Node " + id + " may stop", servers, "--may-stop=" + id, "--wait");
                    cluster.stop(id);
                    StatusRun.until(1, "may not stop yet", servers, "--may-stop=" + (id % 3 + 1));
                    cluster.restart(id);
                }
            } finally {
                isOver.set(true);
            }
            assertThat(errors.get()).noneMatch(error -> error.startsWith("NotEnoughReplicas"));
        }
    }

    /** Returns the kinds of errors. The producer does not retry, so it also meets each change of a leader. */
    private static Set<String> writeUntil(AtomicBoolean isOver, String servers) throws InterruptedException {
        Set<String> errors = new TreeSet<>();
        int written = 0;
        Map<String, Object> settings = Map.of("bootstrap.servers", servers, "retries", 0, "enable.idempotence", false);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            for (int count = 0; !isOver.get(); count++) {
                try {
                    producer.send(new ProducerRecord<>("t", count % 3, "", "")).get();
                    written++;
                } catch (ExecutionException e) {
                    errors.add(e.getCause().getClass().getSimpleName());
                }
            }
        }
        assertThat(written).isPositive();
        return errors;
    }
}
