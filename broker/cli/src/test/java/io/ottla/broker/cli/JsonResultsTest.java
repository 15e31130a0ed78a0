package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.status.hot.HotJson;
import io.ottla.broker.status.hot.HotReport;
import io.ottla.broker.status.hot.Share;
import io.ottla.broker.text.json.Json;
import io.ottla.storage.log.CutFile;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** With {@code --json}, standard output is one object with the fields that the manual lists. */
@Tag("full")
@Timeout(120)
@Guarantee("stable-interfaces")
class JsonResultsTest {
    @TempDir
    private Path folder;

    @Test
    void commandsThatAskACluster() throws Exception {
        Path bucket = folder.resolve("bucket");
        String config = "--config=" + Files.writeString(folder.resolve("node"), "rsm.config.storage.root=" + bucket);
        try (OttlaCluster cluster = OttlaCluster.start(
                        List.of(0, 0), (id, settings) -> settings.set("rsm.config.storage.root", bucket.toString()));
                Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
            String servers = "--bootstrap-server=" + cluster.bootstrapServers();
            admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(2)))))
                    .all()
                    .get();
            Await.until(() -> CommandRun.of(BalanceProgram::new, "drain", "2", servers)
                    .out()
                    .contains("orders-0"));

            Map<String, Object> plan = CommandRun.of(BalanceProgram::new, "drain", "2", servers, "--json")
                    .json();
            assertThat(plan).containsEntry("state", "planned").containsKeys("bytesToCopy", "brokers");
            assertThat(plan.get("moves")).hasToString("[{topic=orders, partition=0, from=[2], to=[1], bytes=0}]");

            CommandRun check = CommandRun.of(MoveCheckProgram::new, "move-check", servers, "--json");
            assertThat(Json.object(check.out()))
                    .containsEntry("canMove", check.exitCode() == 0)
                    .containsKeys("fileChecked", "obstacles", "notes");

            Await.until(() -> Files.exists(bucket.resolve("ottla/owner")));
            CommandRun restore = CommandRun.of(
                    (out, err) -> new RestoreProgram(Map.of(), out, err),
                    "restore",
                    servers,
                    config,
                    "--topic=lost",
                    "--json");
            assertThat(Json.object(restore.out())).containsEntry("restored", List.of());
            assertThat(restore.out()).contains("\"problems\":[\"the topic lost is not restored");
        }
    }

    @Test
    void commandsThatWorkOnFiles() throws Exception {
        Path data = folder.resolve("data");
        Path config = Files.writeString(folder.resolve("node"), "node.id=1\nlog.dirs=" + data);
        assertThat(CommandRun.of(FormatProgram::new, "format", "-t", "one", "-c", config.toString(), "-s", "--json")
                        .json())
                .containsEntry("formatted", List.of(data.toString()));
        assertThat(CommandRun.of(RepairProgram::new, "repair", "rolled-back", "--all-nodes", data.toString(), "--json")
                        .json())
                .containsEntry("changes", List.of("Marked " + data + " as an old copy"));

        Path cut = Files.createFile(Files.createDirectory(data.resolve("a\33[2J-0"))
                .resolve(new CutFile(7, 1_000, 10, 8, 0, CutFile.Reason.DIVERGED).name()));
        assertThat(CommandRun.of(SalvageProgram::new, "salvage", data.toString())
                        .out())
                .contains("a?[2J-0");
        assertThat(CommandRun.of(SalvageProgram::new, "salvage", data.toString(), "--json")
                        .json()
                        .get("files"))
                .hasToString("[{path=" + cut
                        + ", reason=diverged, firstOffset=7, lastOffset=9, committedOffsets=1, cutMs=1000}]");

        assertThat(CommandRun.of(FormatProgram::new, "random-uuid", "--json").json())
                .containsOnlyKeys("id");
        assertThat(CommandRun.of(VersionProgram::new, "version", "--json").json())
                .containsOnlyKeys("version", "java");
    }

    @Test
    void certificatesAreNamedAsTheyAreInJsonAndQuotedInCommands() throws Exception {
        Path odd = folder.resolve("it's $(x)");

        assertThat(certificates(odd, "--json").json())
                .containsEntry("authority", odd.resolve("ca.pem").toString());
        assertThat(certificates(odd, "--replace").out())
                .contains("ottla start --config '" + folder + "/it'\\''s $(x)/broker.properties'");
    }

    private static CommandRun certificates(Path output, String option) {
        return CommandRun.of(
                (out, err) -> new CertificatesProgram("", out, err), "certificates", "--output=" + output, option);
    }

    @Test
    void theReportOfHotPartitions() throws Exception {
        var key = new HotReport.Key("\"whale\"", Optional.empty(), new Share(0.5, 0.25), new Share(0.4, 0.2));
        var client = new HotReport.Client("app", "ann", new Share(1, 1));
        var partition = new HotReport.Partition(3, 2, true, new Share(0.8, 0.9), 50, List.of(key), List.of(client));
        var topic = new HotReport.Topic("orders", 6, 5_000, 100, 900, List.of(partition), List.of("Salt it."));

        assertThat(Json.object(
                        HotJson.of(new HotReport(List.of(topic), List.of())).toString()))
                .hasToString("{topics=[{name=orders, partitionCount=6, spanMs=5000, records=100, bytes=900, busiest=[{"
                        + "recordShare=0.8, byteShare=0.9, partition=3, leader=2, hot=true, sampledRecords=50,"
                        + " keys=[{recordShare=0.4, byteShare=0.2, key=\"whale\"}], clients=[{recordShare=0.8,"
                        + " sentShareOfPartition=1, client=app, user=ann}]}], advice=[Salt it.]}], notes=[]}");
    }
}
