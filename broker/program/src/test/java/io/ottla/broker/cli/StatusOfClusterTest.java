package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code ottla status} follows three nodes through faults. */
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
}
