package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the move from a single node to a cluster. */
@Tag("full")
@Timeout(180)
class CopiedReplicasTest {
    @Test
    void aRestoredOrMirroredTopicGetsTheReplicasOfANewOne(@TempDir Path folder) throws Exception {
        try (var single = new BackupSite(folder, Map.of());
                var cluster = OttlaCluster.start(
                        List.of(0, 0, 0),
                        (id, settings) -> settings.set("ottla.defaults", "ottla")
                                .set("ottla.mirror.old.bootstrap.servers", single.site.broker.bootstrapServers()));
                var admin = Admin.create(Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()))) {
            single.site.create("orders", Map.of());
            single.succeed("create");
            String address = "--bootstrap-server=" + cluster.bootstrapServers();

            CommandRun restore = CommandRun.of(
                    BackupProgram::new, "backup", "restore", "--path=" + folder, "--topic=orders=restored", address);
            CommandRun mirror = CommandRun.of(MirrorProgram::new, "mirror", "start", "old", "--topics=orders", address);

            assertThat(restore.err() + mirror.err()).isEmpty();
            List<String> names = List.of("orders", "restored");
            Await.until(() -> admin.listTopics().names().get().containsAll(names));
            assertThat(admin.describeTopics(names).allTopicNames().get().values())
                    .extracting(
                            topic -> topic.partitions().getFirst().replicas().size())
                    .containsExactly(3, 3);
        }
    }
}
