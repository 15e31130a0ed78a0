package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code ottla status} follows three nodes through faults. */
@Tag("full")
@Timeout(240)
class StatusOfClusterTest {
    /** The disk of the machine that runs the tests may be nearly full. */
    private static final String ANY_DISK = "--ignore=disk-fills";

    private static final String FLUSH_DEFAULT = "log.flush.interval.messages";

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
            follow(StatusRun.until(1, "WARNING: 1 topic with a single replica", servers, ANY_DISK));
            assertThat(StatusRun.until(0, "All is well: 3 brokers, 2 topics, 0 groups", servers, ANY_DISK))
                    .doesNotContain("Not seen");
        }
    }

    @Test
    void aPowerFailureLosesNothingOnlyIfAllTopicsAndBrokersFlush() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(
                        List.of(0, 0, 0), (id, settings) -> settings.set(FLUSH_DEFAULT, id == 3 ? "2" : "1"));
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            String first = cluster.bootstrapServers().split(",", -1)[0];
            String ignored = ANY_DISK + ",default-differs";
            create(cluster, new NewTopic("own", 1, (short) 3).configs(Map.of("flush.messages", "1")));
            StatusRun.until(0, "loses nothing", first, ignored);

            create(cluster, new NewTopic("plain", 1, (short) 3));
            StatusRun.until(0, "records of 1 topic, by the default of broker 3", first, ignored);
            StatusRun.until(
                    0,
                    "\"durability\":{\"atRisk\":\"records\",\"unflushedTopics\":1,\"unflushedBrokers\":[3]}",
                    first,
                    ignored,
                    "--json");

            var edit = new AlterConfigOp(new ConfigEntry(FLUSH_DEFAULT, "1"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, ""), List.of(edit)))
                    .all()
                    .get();
            StatusRun.until(0, "loses nothing", first, ignored);

            cluster.control().broker(3).kill();
            assertThat(StatusRun.until(2, "BAD broker-down", first)).contains("Durability    unknown");
            create(cluster, new NewTopic("rash", Map.of(0, List.of(1, 2))).configs(Map.of("flush.messages", "2")));
            StatusRun.until(2, "records of at least 1 topic: rash", first);
        }
    }

    @Test
    void byDefaultAPowerFailureLosesNothingUnlessATopicTurnsTheWaitOff() throws Exception {
        try (OttlaCluster cluster =
                OttlaCluster.start(List.of(0, 0, 0), (id, settings) -> settings.set("ottla.defaults", "ottla"))) {
            create(cluster, new NewTopic("plain", 1, (short) 3));
            StatusRun.until(0, "loses nothing", cluster.bootstrapServers(), ANY_DISK);

            create(cluster, new NewTopic("rash", 1, (short) 3).configs(Map.of("ottla.acks.all.flush.enable", "false")));
            StatusRun.until(0, "records of 1 topic: rash", cluster.bootstrapServers(), ANY_DISK);
        }
    }

    @Test
    void aNodeThatHangsIsNamedEvenIfItIsAskedFirst() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(3)) {
            cluster.control().broker(1).isolate();

            assertThat(StatusRun.until(2, "no response comes in time", cluster.bootstrapServers(), "--json"))
                    .startsWith("{\"level\":\"bad\"")
                    .contains("\"node\":1");
        }
    }

    /** Runs the first command that a status has printed, and returns its output. */
    private static String follow(String status) {
        String command = status.lines()
                .filter(line -> line.startsWith("    ottla "))
                .findFirst()
                .orElseThrow();
        CommandRun run = CommandRun.of(
                BalanceProgram::new, command.replace("    ottla ", "").split(" ", -1));
        assertThat(run.exitCode()).as("%s", run).isZero();
        return run.out();
    }

    @Test
    void thePrintedCommandsSpreadAPartitionAndGiveUpADeadRack() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(
                List.of(0, 0, 0, 0, 0), (id, settings) -> settings.set("broker.rack", "r" + (id + 1) / 2))) {
            String servers = cluster.bootstrapServers();
            create(cluster, new NewTopic("crowded", Map.of(0, List.of(1, 2, 3))));
            StatusRun.until(1, "WARNING: 1 partition would not survive the loss of a rack", servers, ANY_DISK);
            StatusRun.until(2, "the racks are [r1, r2, r3]", servers, "--may-stop-rack=r4");

            follow(StatusRun.until(1, "no-spare-replica", servers, "--may-stop-rack=r1", "--wait"));
            StatusRun.until(0, "All is well", servers, ANY_DISK);
            StatusRun.until(0, "\"node\":1,\"nodes\":[1,2],\"mayStop\":true", servers, "--may-stop=2,1", "--json");

            cluster.control().broker(1).kill();
            cluster.control().broker(2).kill();
            String status = StatusRun.until(
                    2, "BAD: Rack r1 is down (and 1 more problem)", servers, ANY_DISK, "--ignore=broker-silent");
            assertThat(status).contains("under-replicated", "1 with a leader");

            assertThat(follow(status)).contains("Broker 1 has no replicas", "Broker 2 has no replicas");
            StatusRun.until(2, "1 with all replicas in sync", servers);

            cluster.control().broker(1).restore();
            cluster.control().broker(2).restore();
            StatusRun.until(0, "5 of 5 running; 3 racks", servers, ANY_DISK, "--ignore=replicas-share-rack");
        }
    }
}
